namespace Broadsheet.Clients.Audience;

/// <summary>Asks for a CSV file to be imported into a newsletter. Repeating it changes nothing more.</summary>
public sealed record ReaderImportOrder(byte[] File, string Newsletter, bool IsDryRun, ListMapping Mapping);
