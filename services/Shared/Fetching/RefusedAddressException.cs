namespace Broadsheet.Fetching;

/// <summary>Thrown when an address may not be fetched. The message says why and what to do.</summary>
public sealed class RefusedAddressException(string message) : Exception(message);
