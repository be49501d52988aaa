namespace Broadsheet.Hosting.Senders;

/// <summary>A request was not sent. Callers that know nothing of the hold treat it as an outage.</summary>
public sealed class HoldException() : HttpRequestException(SendingHold.Reason);
