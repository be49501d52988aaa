using Broadsheet.Stores.Documents;

namespace Broadsheet.Social.Accounts;

/// <summary>
/// The time of the site's last restore. An account that was connected after the backup has no record to keep it.
/// </summary>
internal sealed record SiteRestore(DateTimeOffset Time) : ExtensibleRecord, IDocument
{
    public const string OnlyId = "site";

    public static readonly DocumentSchema<SiteRestore> Schema = new("socialRestores")
    {
        Holds = HeldData.None,
        IsBackedUp = false,
    };

    public string Id { get; init; } = OnlyId;
}
