using Broadsheet.Contracts;

namespace Broadsheet.Site.Addresses;

/// <summary>The site's role and former addresses, from its settings and what its data remembers.</summary>
public sealed class SiteAddresses
{
    private readonly string idBase;

    public SiteAddresses(AddressRecord? stored, SiteOptions site)
    {
        var record = AddressRules.Visit(stored, site);
        var address = AddressRules.ToOrigin(site.Address);
        AllFormer = [.. record.Known.Except([address])];
        List<string> former = [.. AllFormer.Except(record.Forgotten)];
        var origin = record.Address == address ? record.CopyAddress ?? address : record.Address;
        Report = new(AddressRules.GetRole(record, site), address, origin, former);
        IsFromTrial = AddressRules.IsLocal(record.Address);
        // A proxy or a health check may still use a loopback address, and must not be redirected.
        PublicFormer = [.. former.Select(url => new Uri(url)).Where(url => !url.IsLoopback)];
        Links = new(address, former, record.Forgotten);
        idBase = record.IdBase ?? address;
    }

    public AddressReport Report { get; }

    public bool IsOriginal => Report.Role == SiteRole.Original;

    /// <summary>Whether the data comes from a trial on <c>localhost</c>.</summary>
    public bool IsFromTrial { get; }

    /// <summary>The former addresses that readers and other services may have.</summary>
    public IReadOnlyList<Uri> PublicFormer { get; }

    /// <summary>The former addresses with the forgotten ones, to recognise what the site made under them.</summary>
    public IReadOnlyList<string> AllFormer { get; }

    public OwnLinks Links { get; }

    /// <summary>The id of a path in feeds. It outlasts a move, so that no feed reader shows an item twice.</summary>
    public string GetId(string path) => idBase + path;
}
