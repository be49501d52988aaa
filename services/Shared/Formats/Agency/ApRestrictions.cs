using Broadsheet.Formats.Articles;
using Broadsheet.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Finds what keeps an item of the AP Media API from readers, besides its status and embargo. The rules are from AP's
/// guide “Identifying Publishable Content”.
/// </summary>
internal static class ApRestrictions
{
    private const int MaxTermsLength = 500;

    // AP adds these to items that any news site may publish.
    private static readonly string[] StandardTerms =
    [
        "This content is intended for editorial use only. For other uses, additional clearances may be required.",
        "Included in your plan.",
    ];

    /// <summary>Adds a doubt for each restriction, which sends the item to review.</summary>
    public static ArticleDraft AddApRestrictions(this ArticleDraft draft, LenientJsonObject item)
    {
        var signals = item.Texts("signals").ToHashSet(StringComparer.OrdinalIgnoreCase);
        // The API leaves out an empty field. Other programs that write this format may not know the field at all.
        var usesSignals = item.Has("signals") || IsFromApi(item);
        if (usesSignals && !signals.Contains("newscontent"))
            draft = draft.AddDoubt("signals: the item lacks newscontent, so AP sent it for editors only.");
        if (signals.Contains("test"))
            draft = draft.AddDoubt("signals: AP marks the item as a test.");
        if (item.Texts("editorialtypes").Contains("disregard", StringComparer.OrdinalIgnoreCase))
            draft = draft.AddDoubt("editorialtypes: AP asks editors to disregard the item.");
        var terms = item.Texts("usageterms")
            .Select(term => PlainText.ToLine(term))
            .OfType<string>()
            .Except(StandardTerms, StringComparer.OrdinalIgnoreCase);
        return PlainText.ToLine(string.Join(" · ", terms), MaxTermsLength) is { Length: > 0 } restriction
            ? draft.AddDoubt($"usageterms: AP restricts the use of the item: “{restriction}”.")
            : draft;
    }

    private static bool IsFromApi(LenientJsonObject item) =>
        Uri.TryCreate(item.Text("uri"), UriKind.Absolute, out var uri) && uri.Host == "api.ap.org";
}
