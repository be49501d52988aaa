namespace Broadsheet.Clients.Audience;

/// <summary>Asks for members to be imported. A later file applies what has changed since.</summary>
/// <param name="Members">The CSV file of all members.</param>
/// <param name="Bounced">A list of the addresses that get no mail; may be empty.</param>
/// <param name="Newsletter">Id of the newsletter for those who have subscribed; null for none.</param>
/// <param name="IsDryRun">Whether it only reports.</param>
public sealed record MemberImportOrder(byte[] Members, byte[] Bounced, string? Newsletter, bool IsDryRun)
{
    /// <summary>Whether the file has all members and is newer than every list that was imported.</summary>
    public bool IsFinal { get; init; }
}
