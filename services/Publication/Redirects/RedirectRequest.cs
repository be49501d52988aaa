using Broadsheet.Contracts;
using Broadsheet.Site;

namespace Broadsheet.Publication.Redirects;

/// <summary>A redirect as a client sends it.</summary>
internal sealed record RedirectRequest
{
    private static readonly Uri Root = new("http://site.invalid/");

    /// <summary>The old URL: a path with an optional query. The host of a whole URL is ignored.</summary>
    public string? From { get; init; }

    /// <summary>A path on this site, or an http(s) URL.</summary>
    public string? To { get; init; }

    /// <summary>301 (permanent) or 302 (temporary); 301 if left out.</summary>
    public int? Status { get; init; }

    /// <summary>The rule under its key, or what is wrong with it.</summary>
    public Result<KeyedRule> Parse(SiteOptions site)
    {
        if (FormerUrl.ToKey(From ?? "") is not { Length: <= FormerUrl.MaxLength } key)
            return new Problem($"from: give a path like /old/page, of at most {FormerUrl.MaxLength:N0} characters.");
        if (key == "/" || IsReserved(FormerUrl.Split(key).Path))
            return new Problem($"from: the site itself uses {key}, so a redirect there would never apply.", 409);
        if (ParseTarget(To?.Trim() ?? "", site) is not { } target)
            return new Problem(
                $"to: give a path like /news, or an http(s) URL, of at most {FormerUrl.MaxLength:N0} characters."
            );
        return Status is null or 301 or 302
            ? new KeyedRule(key, new(target, Status ?? 301))
            : new Problem("status: give 301 for a permanent redirect, or 302 for a temporary one.");
    }

    // The gateway does not ask Rendering for these.
    private static bool IsReserved(string path) =>
        path.ToLowerInvariant().Split('/') switch
        {
            [_, "api" or "health" or "ops" or ReservedPaths.Newsroom, ..] => true,
            [_, "live" or "websub"] or [_, "websub", _] => true,
            [_, "media", var id, ..] => Rendition.IsMediumId(id),
            _ => path == FormerUrl.LookupPath,
        };

    private static string? ParseTarget(string text, SiteOptions site)
    {
        var isPath = text.StartsWith('/');
        if (
            text.Length > FormerUrl.MaxLength
            || text.Any(character => char.IsControl(character) || character == '\\')
            || !(isPath ? Uri.TryCreate(Root, text, out var url) : Uri.TryCreate(text, UriKind.Absolute, out url))
            || url is not { Scheme: "http" or "https", UserInfo: "" }
            || (isPath && url.Host != Root.Host)
        )
            return null;
        // A URL of this site becomes a path: loops are then seen, and readers of a mirror stay on it.
        var isOwn = site
            .Mirrors.Append(site.Address)
            .Any(own => Uri.TryCreate(own, UriKind.Absolute, out var address) && address.Authority == url.Authority);
        if (isPath || isOwn)
            // Browsers take what follows two slashes for a host.
            return "/" + url.PathAndQuery.TrimStart('/') + url.Fragment;
        try
        {
            return new UriBuilder(url) { Host = url.IdnHost }
                .Uri
                .AbsoluteUri;
        }
        catch (UriFormatException)
        {
            return null;
        }
    }
}
