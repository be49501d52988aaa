namespace Broadsheet.Contracts;

/// <summary>Says whether a site is the real one or a copy.</summary>
/// <param name="Role">Whether this is the real site or a copy. Only the original sends anything.</param>
/// <param name="Address">The public URL in the site's configuration.</param>
/// <param name="OriginalAddress">The URL of the real site, or of the copy from which the data has returned.</param>
/// <param name="FormerAddresses">The other URLs at which a site has run with this data, unless forgotten.</param>
public sealed record AddressReport(
    SiteRole Role,
    string Address,
    string OriginalAddress,
    IReadOnlyList<string> FormerAddresses
)
{
    public const string CopyNotice = "This site is a copy, so it sends nothing to readers, partners or other services.";

    /// <summary>The role and its effect, for operators.</summary>
    public string Describe() =>
        Role switch
        {
            SiteRole.Original => $"This is the real site, at {Address}.",
            SiteRole.Copy => CopyNotice,
            _ => $"{DescribeDoubt()}, so everything that it would send is on hold. "
                + "Answer in the newsroom, or run broadsheet address moved or broadsheet address copy.",
        };

    private string DescribeDoubt() =>
        OriginalAddress == Address
            ? "This site has lost the record of whether it is a copy"
            : $"This site's data comes from {OriginalAddress}";
}
