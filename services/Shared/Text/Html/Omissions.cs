using AngleSharp.Dom;
using Broadsheet.Contracts;

namespace Broadsheet.Text.Html;

/// <summary>Collects the content that the cleaner leaves out, for <see cref="CleanBody.Changes"/>.</summary>
internal sealed class Omissions
{
    private const int MaxMedia = 20;
    private const int MaxName = 100;

    // Scripts that load pictures lazily put a blank GIF or SVG in their place first.
    private const int MaxPlaceholder = 500;

    private const string NestedPaywall =
        "The paywall marker was left out: it is inside a quotation, list, table or box. "
        + "Move it between two paragraphs, or the teaser has no text.";

    private readonly List<string> media = [];

    public int Comments { get; set; }

    public int Deletions { get; set; }

    public int HiddenTexts { get; set; }

    public bool HasNestedPaywall { get; set; }

    /// <summary>Notes a picture without a URL that can be fetched.</summary>
    public void AddPicture(IElement image)
    {
        var source = (ImageSource.FindAddress(image) ?? image.GetAttribute("src"))?.Trim();
        if (string.IsNullOrEmpty(source) || ImageSource.IsHidden(image) || IsPlaceholder(source))
            return;
        var isPasted = source.StartsWith("data:", StringComparison.OrdinalIgnoreCase);
        var name = PlainText.ToLine(image.GetAttribute("alt"), MaxName)
            ?? (isPasted ? null : PlainText.ToLine(source[(source.LastIndexOfAny(['/', '\\']) + 1)..], MaxName));
        media.Add(
            (name is null ? "A picture" : $"The picture “{name}”")
                + (isPasted ? " was left out: it is pasted into the text." : " was left out: it has no web URL.")
                + " Upload it, or give its full URL."
        );
    }

    /// <summary>Notes a frame or a player that left no link, unless it showed nothing.</summary>
    public void AddMedium(IElement element, string? address, bool isInLink)
    {
        if (ImageSource.IsHidden(element) || (address is null && !element.HasAttribute("srcdoc")))
            return;
        var name = PlainText.ToLine(element.GetAttribute("title"), MaxName) ?? PlainText.ToLine(address, MaxName);
        media.Add(
            (name is null ? "An embedded frame" : $"The embedded frame or player “{name}”")
                + " was left out: "
                + (
                    isInLink
                        ? "it is inside a link."
                        : "it has no web URL, or one for advertising, tracking or sharing."
                )
        );
    }

    /// <summary>One sentence for each omission. Private words are only counted, because the list is stored.</summary>
    public IReadOnlyList<string> ToSentences() =>
        [
            .. Count(Comments, "comment of a word processor", "comments of a word processor"),
            .. Count(Deletions, "passage deleted with tracked changes", "passages deleted with tracked changes"),
            .. Count(HiddenTexts, "passage of hidden text", "passages of hidden text"),
            .. HasNestedPaywall ? [NestedPaywall] : Array.Empty<string>(),
            .. media.Take(MaxMedia),
            .. Count(media.Count - MaxMedia, "more picture or frame", "more pictures or frames"),
        ];

    private static string[] Count(int count, string one, string many) =>
        count switch
        {
            < 1 => [],
            1 => [$"1 {one} was left out."],
            _ => [$"{count} {many} were left out."],
        };

    private static bool IsPlaceholder(string source) =>
        source.Length < MaxPlaceholder
        && (
            source.StartsWith("data:image/gif", StringComparison.OrdinalIgnoreCase)
            || source.StartsWith("data:image/svg", StringComparison.OrdinalIgnoreCase)
            || source.StartsWith("about:", StringComparison.OrdinalIgnoreCase)
        );
}
