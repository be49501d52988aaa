using System.Text.RegularExpressions;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Pictures;
using Broadsheet.Site.Urls;

namespace Broadsheet.Publication.Redirects;

/// <summary>A redirect as a client sends it.</summary>
[SentBack(typeof(ListedRedirect))]
internal sealed partial record RedirectRequest
{
    private static readonly Uri Root = new("http://site.invalid/");

    /// <summary>
    /// The old URL: a path with an optional query, of at most 2,000 characters. The host of a whole URL is ignored.
    /// With <c>*</c>, <c>(.*)</c> or a leading <c>^</c> it is a pattern.
    /// </summary>
    /// <remarks>It may have wildcards (<c>*</c>), or be a regular expression that begins with <c>^</c>.</remarks>
    public string? From { get; init; }

    /// <summary>A path on this site, or an http(s) URL. <c>$1</c> stands for the first wildcard or group.</summary>
    public string? To { get; init; }

    /// <summary>
    /// 301 (permanent, the default) or 302 (temporary). 308 is stored as 301, and 303 and 307 as 302.
    /// </summary>
    public int? Status { get; init; }

    /// <summary>The reason why a row of a file must not be stored, whatever its URLs are.</summary>
    internal string? Objection { get; init; }

    /// <summary>Whether <see cref="From"/> is one URL, even if it looks like a pattern.</summary>
    internal bool IsLiteral { get; init; }

    /// <summary>The rule under its key, or what is wrong with it.</summary>
    public Result<KeyedRule> Parse(SiteOptions site)
    {
        if (Objection is not null)
            return new Problem(Objection);
        var (from, to) = (From?.Trim() ?? "", To?.Trim() ?? "");
        if (!IsLiteral)
            (from, to) = ReadPattern(from, to);
        var isPattern = !IsLiteral && RedirectPattern.IsPattern(from);
        if (
            (isPattern ? from : FormerUrl.ToKey(from)) is not { Length: <= FormerUrl.MaxLength } key
            || key.Any(char.IsControl)
        )
            return new Problem($"from: give a path like /old/page, of at most {FormerUrl.MaxLength:N0} characters.")
                .WithCode("redirect.from")
                .At("from");
        if (!isPattern && (key == "/" || IsReserved(FormerUrl.Split(key).Path)))
            return new Problem($"from: the site itself uses {key}, so a redirect there would never apply.", 409)
                .WithCode("reservedPath", ("path", key))
                .At("from");
        if (ParseTarget(isPattern ? SeparateGroups(to) : to, site) is not { } target)
            return new Problem(
                $"to: give a path like /news, or an http(s) URL, of at most {FormerUrl.MaxLength:N0} characters."
            )
                .WithCode("link")
                .At("to");
        if (isPattern && new RedirectPattern(key).FindProblem(target) is { } problem)
            return problem;
        // Pages are only read, so keeping the method makes no difference.
        return Status is null or 301 or 308 or 302 or 303 or 307
            ? new KeyedRule(key, new(target, Status is null or 301 or 308 ? 301 : 302))
            : new Problem("status: give 301 for a permanent redirect, or 302 for a temporary one.");
    }

    /// <summary>A regular expression of another system in the form of <see cref="RedirectPattern"/>.</summary>
    public static string Anchor(string expression) =>
        Origin().Replace(expression.TrimStart('^'), "") is var path
        && path is [var first, ..]
        && char.IsLetterOrDigit(first)
            ? "^/" + path
            : "^" + path;

    /// <summary>Spells a rule's key so that <see cref="Parse"/> does not take an exact URL for a pattern.</summary>
    public static string EscapeKey(string key) =>
        RedirectPattern.IsPattern(key)
            ? key
            : key.Replace("*", "%2A", StringComparison.Ordinal).Replace("(.+)", "(.%2B)", StringComparison.Ordinal);

    private static (string From, string To) ReadPattern(string from, string to)
    {
        if (from.Contains("(.*)", StringComparison.Ordinal) || from.Contains("(.+)", StringComparison.Ordinal))
            from = Anchor(from);
        else if (from.Contains('*', StringComparison.Ordinal) && FormerUrl.ToKey(from) is { } wild)
        {
            var group = 0;
            from = $"^{string.Join("(.*)", wild.Split('*').Select(Regex.Escape))}$";
            to = string.Concat(to.Select(sign => sign == '*' ? $"${++group}" : $"{sign}"));
        }
        if (RedirectPattern.IsPattern(from) && !to.Contains('$', StringComparison.Ordinal))
            from = RedirectPattern.FindOnlyUrl(from) ?? from;
        return (from, to);
    }

    // A slash before the first group keeps a reader's URL from choosing the host.
    private static string SeparateGroups(string target) =>
        GroupInOrigin().Replace(BracedGroup().Replace(target, "$$$1"), "$1/");

    /// <summary>Whether a rule for a path would never apply.</summary>
    public static bool IsReserved(string path) =>
        path.ToLowerInvariant().Split('/') switch
        {
            [_, "api" or "ops" or ReservedPaths.Newsroom, ..] => true,
            [_, "health", "live" or "ready" or "startup" or "certificate"] => true,
            [_, "live" or "websub"] or [_, "websub", _] => true,
            [_, "media", var id, _, ..] => Rendition.IsMediumId(id),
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

    [GeneratedRegex(@"\Ahttps?\??:(?:\\?/){2}[^/]*?(?=\\?/)", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex Origin();

    [GeneratedRegex(@"\$\{([0-9])\}", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex BracedGroup();

    [GeneratedRegex(@"\A(https?://[^/$]*[^/$.-]|)(?=\$[0-9])", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex GroupInOrigin();
}
