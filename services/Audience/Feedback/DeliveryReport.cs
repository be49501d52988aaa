namespace Broadsheet.Audience.Feedback;

/// <summary>A bounce, complaint or unsubscription, in whichever format it came.</summary>
/// <param name="Kind">Its kind.</param>
/// <param name="Email">The address, if the report's sender is trusted to name one.</param>
/// <param name="Time">Time of the event.</param>
/// <param name="Reply">The words of the server that refused the mail.</param>
/// <param name="MessageId">The Message-ID that the site gave the mail.</param>
internal sealed record DeliveryReport(
    ReportKind Kind,
    string? Email,
    DateTimeOffset? Time,
    string? Reply = null,
    string? MessageId = null
);
