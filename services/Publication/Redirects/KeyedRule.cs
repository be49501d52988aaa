using Broadsheet.Contracts;
using Broadsheet.Site.Urls;

namespace Broadsheet.Publication.Redirects;

/// <summary>A rule with the key of its old URL.</summary>
internal sealed record KeyedRule(string Key, RedirectRule Rule)
{
    /// <summary>The kind of the record with a key.</summary>
    public static string GetKind(string key) =>
        RedirectPattern.IsPattern(key) ? SiteRecordKinds.RedirectPattern : SiteRecordKinds.Redirect;
}
