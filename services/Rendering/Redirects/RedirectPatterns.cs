using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Rendering.Pages;
using Broadsheet.Site.Urls;

namespace Broadsheet.Rendering.Redirects;

/// <summary>Matches URLs against the redirects that have a pattern.</summary>
internal sealed class RedirectPatterns(SiteRecords records)
{
    private static readonly Uri Root = new("http://site.invalid/");

    private volatile Snapshot current = new(null, []);

    /// <summary>
    /// The redirect of the first pattern that matches a key of <see cref="FormerUrl"/>; null if none does.
    /// </summary>
    public PageResponse? Find(string key)
    {
        var rules = List();
        if (rules.Length == 0)
            return null;
        var (path, parameters) = FormerUrl.Split(key);
        // A key has no final slash, which the pattern may demand.
        string[] forms = [key, FormerUrl.Join(path.TrimEnd('/') + "/", parameters)];
        var encoded = Array.ConvertAll(forms, form => new Uri(Root, form).PathAndQuery);
        foreach (var (_, pattern, rule) in rules)
            if (pattern.HasQuery == parameters.Length > 0)
                foreach (var form in pattern.IsEncoded ? encoded : forms)
                    if (pattern.Apply(form, rule.To) is { } target && Clean(target, rule.To) is { } location)
                        return PageResponse.Redirect(location, rule.Status == StatusCodes.Status301MovedPermanently);
        return null;
    }

    // The groups are a reader's text. They get percent-encoded, and must not change the host.
    private static string? Clean(string target, string template)
    {
        if (
            !Uri.TryCreate(Root, template[0] == '/' ? "/" + target.TrimStart('/') : target, out var url)
            || url.Host != new Uri(Root, template).Host
        )
            return null;
        var path = "/" + url.PathAndQuery.TrimStart('/') + url.Fragment;
        return url.Host == Root.Host ? path : url.GetLeftPart(UriPartial.Authority) + path;
    }

    private Entry[] List()
    {
        var (stored, known) = (records.List<RedirectRule>(SiteRecordKinds.RedirectPattern), current);
        if (ReferenceEquals(stored, known.Stored))
            return known.Rules;
        var built = known.Rules.ToDictionary(entry => entry.Key, entry => entry.Pattern);
        var rules = stored
            .OrderBy(rule => rule.Value.Rank)
            .ThenBy(rule => rule.Key, StringComparer.Ordinal)
            .Select(rule => new Entry(rule.Key, built.GetValueOrDefault(rule.Key) ?? new(rule.Key), rule.Value));
        return (current = new(stored, [.. rules])).Rules;
    }

    private sealed record Entry(string Key, RedirectPattern Pattern, RedirectRule Rule);

    private sealed record Snapshot(IReadOnlyDictionary<string, RedirectRule>? Stored, Entry[] Rules);
}
