using Broadsheet.Site;

namespace Broadsheet.Publication.Redirects;

/// <summary>A rule with the key of its old URL.</summary>
internal sealed record KeyedRule(string Key, RedirectRule Rule);
