using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Broadsheet.Contracts;

namespace Broadsheet.Text.Html;

/// <summary>A video, a sound recording or a frame in a text. It is replaced by a link.</summary>
/// <param name="Address">Absolute http(s) address.</param>
/// <param name="Title">Its title, or else its host name.</param>
internal sealed partial record EmbeddedMedium(string Address, string Title)
{
    private const int MaxTitle = 200;

    /// <summary>Elements that embed media.</summary>
    public static readonly HashSet<string> Tags =
    [
        "IFRAME",
        "OBJECT",
        "EMBED",
        "AUDIO",
        "VIDEO",
        "AMP-YOUTUBE",
        "AMP-VIDEO",
        "LITE-YOUTUBE",
    ];

    /// <summary>Whether an element is empty until the script of a social network fills it with a post.</summary>
    public static bool IsPlaceholder(IElement element) =>
        element.HasAttribute("data-href")
        && element.FirstElementChild is null
        && (element.ClassList.Contains("fb-post") || element.ClassList.Contains("fb-video"));

    /// <summary>Whether an element plays an uploaded recording, whose place needs a paragraph of its own.</summary>
    public static bool IsUpload(IElement element) =>
        element.LocalName is "video" or "audio"
        && PlacedRecordings.FindId(FindWrittenAddress(element) ?? "") is not null;

    /// <summary>Reads an element. Null if readers would not miss it.</summary>
    /// <param name="element">One of <see cref="Tags"/>, or a placeholder.</param>
    /// <param name="page">Base of relative addresses.</param>
    public static EmbeddedMedium? Read(IElement element, Uri? page)
    {
        if (element.LocalName is "iframe" or "embed" or "object" && ImageSource.IsHidden(element))
            return null;
        var address = FindAddresses(element)
            .Select(candidate => WebAddress.Resolve(candidate, page))
            .FirstOrDefault(candidate => candidate is not null);
        if (address is null || NoContent().IsMatch(address.AbsoluteUri))
            return null;
        var title = PlainText.ToLine(element.GetAttribute("title") ?? element.GetAttribute("aria-label"), MaxTitle);
        return new EmbeddedMedium(address.AbsoluteUri, title ?? WebAddress.GetCanonicalHost(address));
    }

    /// <summary>The address as the element gives it, of any scheme; null if it names nothing to load.</summary>
    public static string? FindWrittenAddress(IElement element) =>
        FindAddresses(element)
            .FirstOrDefault(address =>
                !string.IsNullOrWhiteSpace(address) && !address.StartsWith("about:", StringComparison.OrdinalIgnoreCase)
            );

    private static IEnumerable<string?> FindAddresses(IElement element)
    {
        if ((element.GetAttribute("data-videoid") ?? element.GetAttribute("videoid")) is { Length: < 50 } id)
            yield return "https://www.youtube.com/watch?v=" + Uri.EscapeDataString(id);
        foreach (var name in new[] { "src", "data-src", "data-lazy-src", "data", "data-href" })
            yield return element.GetAttribute(name);
        if (element.LocalName is "audio" or "video")
            foreach (var source in element.Children.Where(child => child.LocalName == "source").Take(20))
                yield return source.GetAttribute("src") ?? source.GetAttribute("data-src");
        if (element.LocalName == "object")
            foreach (var child in element.Children.Take(50))
                yield return child.LocalName switch
                {
                    "param" when child.GetAttribute("name")?.ToLowerInvariant() is "movie" or "src" =>
                        child.GetAttribute("value"),
                    "embed" or "iframe" => child.GetAttribute("src"),
                    _ => null,
                };
    }

    // Hosts of advertising, analytics, consent dialogs and share buttons.
    [GeneratedRegex(
        @"googletagmanager|doubleclick|googlesyndication|adsystem|/recaptcha/|facebook\.com/(?:tr\b"
            + @"|plugins/(?:like|share|follow|page|comments))|platform\.twitter\.com/widgets/(?:follow|tweet)_button"
            + @"|disqus\.com|\bconsent\b|/ads?/|//ads?\.",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex NoContent();
}
