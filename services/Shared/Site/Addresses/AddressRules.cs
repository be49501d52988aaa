using Broadsheet.Contracts;

namespace Broadsheet.Site.Addresses;

/// <summary>Decides, as pure functions, whether data is at its own address, and what it remembers.</summary>
public static class AddressRules
{
    /// <summary>The role of a site. Data that remembers no address belongs to the first one that it sees.</summary>
    public static SiteRole GetRole(AddressRecord? record, SiteOptions site)
    {
        if (site.IsCopy)
            return SiteRole.Copy;
        if (record is null)
            return SiteRole.Original;

        var isAtHome = IsSameSite(record.Address, site.Address);
        if (!isAtHome && IsSameSite(site.MovedTo, site.Address))
            return SiteRole.Original;
        if (IsSameSite(record.CopyAddress, site.Address))
            return SiteRole.Copy;
        // What was tried on a copy still waits to be sent, also if the data returns to the real address.
        return isAtHome && record is { CopyAddress: null, IsInDoubt: null } ? SiteRole.Original : SiteRole.Undecided;
    }

    /// <summary>The record after a start with these settings; the same object if it has nothing to learn.</summary>
    public static AddressRecord Visit(AddressRecord? record, SiteOptions site)
    {
        var address = ToOrigin(site.Address);
        List<string> configured = [.. ListDeclared(site), address];
        var next = record ?? new(address);
        var unknown = configured.Except(next.Known).ToList();
        if (unknown.Count > 0)
            next = next with { Known = [.. next.Known, .. unknown] };
        var forgotten = next.Forgotten.Where(url => !configured.Select(ToAscii).Contains(ToAscii(url))).ToList();
        if (forgotten.Count < next.Forgotten.Count)
            next = next with { Forgotten = forgotten };
        if (site.IsCopy)
            next = next with { CopyAddress = address };
        if (GetRole(next, site) == SiteRole.Original)
            next = Move(next, site);
        return next == record ? record : next;
    }

    /// <summary>The record of a site whose configured address is the real one from now on.</summary>
    public static AddressRecord Move(AddressRecord record, SiteOptions site)
    {
        var address = ToOrigin(site.Address);
        var first = ListDeclared(site).Append(address).FirstOrDefault(url => !IsLocal(url));
        return record with { Address = address, CopyAddress = null, IsInDoubt = null, IdBase = record.IdBase ?? first };
    }

    /// <summary>The record without a former address, under HTTP and HTTPS. The role and feed ids stay.</summary>
    public static Result<AddressRecord> Forget(AddressRecord record, string url, SiteOptions site)
    {
        var present = ToAscii(site.Address);
        if (IsOrigin(url) && ToAscii(url) == present)
            return new Problem($"{url} is the site's present address. Change Site__Address first.", 409).WithCode(
                "site.addressInUse"
            );
        var matches = record.Known.Where(known => IsMatch(known) && ToAscii(known) != present).ToList();
        if (matches is [])
            return new Problem($"{url} is not a former address. broadsheet address lists them.", 404).WithCode(
                "site.addressUnknown"
            );
        if (ListDeclared(site).Any(IsMatch))
            return new Problem($"Site__FormerAddresses names {url}. Remove it there and restart first.", 409).WithCode(
                "site.addressDeclared"
            );
        return record with { Forgotten = [.. record.Forgotten.Union(matches)] };

        bool IsMatch(string known) => IsOrigin(url) && ToAscii(known).Split("://")[1] == ToAscii(url).Split("://")[1];
    }

    /// <summary>The record after a restore. An answer also holds for later backups of the same site.</summary>
    public static AddressRecord Restore(AddressRecord? own, AddressRecord restored)
    {
        if (own is null)
            return restored;
        if (own.MovedFrom == restored.Address)
            return own;
        return restored with
        {
            Known = [.. restored.Known.Union(own.Known)],
            Forgotten = [.. restored.Forgotten.Union(own.Forgotten)],
            CopyAddress = own.CopyAddress ?? restored.CopyAddress,
            // The original's backup does not tell what a copy has queued in the stores that were not lost.
            IsInDoubt = own.IsInDoubt ?? restored.IsInDoubt,
        };
    }

    /// <summary>Whether it is the address of a site that was never given one. No reader can have it.</summary>
    public static bool IsLocal(string address) => new Uri(address).Host == "localhost";

    /// <summary>The scheme, host and port of an address in one spelling, which fits into a header.</summary>
    public static string ToAscii(string address)
    {
        var url = new Uri(address);
        return url.IsDefaultPort ? $"{url.Scheme}://{url.IdnHost}" : $"{url.Scheme}://{url.IdnHost}:{url.Port}";
    }

    /// <summary>Whether a text is the URL of a site, without a path.</summary>
    internal static bool IsOrigin(string? text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url is { Scheme: "http" or "https", PathAndQuery: "/" };

    internal static string ToOrigin(string address) => address.TrimEnd('/');

    private static IEnumerable<string> ListDeclared(SiteOptions site) =>
        site.FormerAddresses.Where(url => !string.IsNullOrWhiteSpace(url)).Select(ToOrigin);

    // Another port of the same host is a common place for a copy, but HTTPS needs another port too.
    private static bool IsSameSite(string? earlier, string present)
    {
        if (!Uri.TryCreate(earlier, UriKind.Absolute, out var before))
            return false;
        var now = new Uri(present);
        var hasGainedHttps = before.Scheme == Uri.UriSchemeHttp && now.Scheme == Uri.UriSchemeHttps;
        var hasSamePort = before.Port == now.Port || (before.IsDefaultPort && now.IsDefaultPort);
        return SiteOptions.HostOf(before) == SiteOptions.HostOf(now) && (hasSamePort || hasGainedHttps);
    }
}
