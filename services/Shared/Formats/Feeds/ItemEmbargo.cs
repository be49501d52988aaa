using System.Xml.Linq;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;

namespace Broadsheet.Formats.Feeds;

/// <summary>Reads the elements with which a feed's item says from when it may be shown.</summary>
internal static class ItemEmbargo
{
    private static readonly XNamespace DcTerms = XmlNamespaces.KnownPrefixes["dcterms"];

    public static ArticleDraft AddTo(ArticleDraft draft, XElement item)
    {
        // As of PRISM: <prism:embargoDate>.
        if (item.Elements().FirstOrDefault(child => ExplicitFields.IsReleaseName(child.Name.LocalName)) is { } own)
            draft = draft.AddEmbargo(own.Name.LocalName, FeedElements.GetText(own));
        // Media RSS also has them within media:content and media:group.
        foreach (var period in item.Descendants(DcTerms + "available").Concat(item.Descendants(DcTerms + "valid")))
            draft = draft.AddEmbargo("dcterms:" + period.Name.LocalName, FindStart(period.Value));
        return draft;
    }

    // The value is a date, an interval of ISO 8601, or a DCMI Period: "start=2031-05-06T09:00Z; scheme=W3C-DTF".
    private static string? FindStart(string period)
    {
        if (!period.Contains('='))
        {
            var start = period.Split('/') is [var from, _] ? from : period;
            return start.Trim() is "" or ".." ? null : start;
        }
        return period
            .Split(';')
            .Select(component => component.Split('=', 2, StringSplitOptions.TrimEntries))
            .FirstOrDefault(component => component[0].Equals("start", StringComparison.OrdinalIgnoreCase))
            ?.ElementAtOrDefault(1);
    }
}
