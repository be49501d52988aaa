using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;

namespace Broadsheet.Rendering.Views;

/// <summary>
/// Cards for what an article shows of other sites: provider, title, our own still picture and a link. Nothing is loaded
/// from the provider before the reader presses the button, which the script shows.
/// </summary>
/// <param name="strings">Texts of the page.</param>
/// <param name="stills">Pictures of the article and of its videos.</param>
/// <param name="hosts">The hosts whose frames the publication has allowed, besides the known providers.</param>
internal sealed partial class EmbedView(UiStrings strings, IReadOnlyList<Picture> stills, IEnumerable<string> hosts)
{
    // A Content-Security-Policy with more would not fit in the headers that proxies accept. Further cards are links.
    private const int MaxFrames = 30;
    private const string Mark = "▶ ";

    private readonly List<string> frames = [];

    /// <summary>Host and path of the frames that the cards can load, for the page's Content-Security-Policy.</summary>
    public IReadOnlyList<string> Frames => frames;

    /// <summary>The players of an article's own recordings, which take the place of their links.</summary>
    public PlayerView? Players { get; init; }

    /// <summary>A card with a title and a link.</summary>
    public SafeHtml Card(Embed embed, string? title)
    {
        var still = embed.Id is { } id
            ? stills.FirstOrDefault(picture =>
                PictureView.HasOwnCopy(picture) && picture.Address?.Contains(id, StringComparison.Ordinal) == true
            )
            : null;
        return Card(
            embed.Provider,
            embed.Address,
            title,
            still is null ? SafeHtml.None : PictureView.Render(still, PicturePlacement.Still, alt: ""),
            Button(embed)
        );
    }

    /// <summary>The button that shows a quoted post as its site does.</summary>
    public SafeHtml Button(Embed embed)
    {
        var source = embed.Source;
        if (!frames.Contains(source))
        {
            if (frames.Count == MaxFrames)
                return SafeHtml.None;
            frames.Add(source);
        }
        return SafeHtml.Format(
            $"<button type=\"button\"{SafeHtml.Attribute("class", embed.IsPost || embed.IsTall ? "quoted" : null)} "
                + $"name=\"{embed.Provider}\" data-frame=\"{embed.Frame}\""
                + $"{PageLayout.LangAttributes(strings.Language)} hidden>"
                + $"{strings.LoadFrom.Replace("{provider}", embed.Provider, StringComparison.Ordinal)}</button>"
        );
    }

    /// <summary>
    /// Replaces a paragraph that is nothing but links to something embedded; null if it is any other.
    /// </summary>
    /// <param name="body">The sanitised body.</param>
    /// <param name="start">Index behind the paragraph's start tag.</param>
    public (SafeHtml Card, int End)? ReplaceParagraph(string body, int start)
    {
        if (
            string.CompareOrdinal(body, start, "<a href=", 0, 8) != 0
            || Link().Match(body, start) is not { Success: true } link
        )
            return null;
        var links = link.Groups[1]
            .Captures.Zip(link.Groups[2].Captures, (address, text) => (Address: Decode(address), Text: Decode(text)))
            .ToList();
        // Frames that stood side by side share a paragraph. Links with words of their own are a sentence.
        if (
            links.Count > 1
            && !links.TrueForAll(one =>
                SafeUrl.RequireHttp(one.Address) is not null && one.Text.StartsWith(Mark, StringComparison.Ordinal)
            )
        )
            return null;
        if (
            links is [var only]
            && only.Text.StartsWith(Mark, StringComparison.Ordinal)
            && Players?.RenderPlaced(only.Address) is { IsEmpty: false } player
        )
            return (player, link.Index + link.Length);
        var cards = links.ConvertAll(one => ToCard(one.Address, one.Text));
        return cards[0].IsEmpty ? null : (SafeHtml.Join(cards), link.Index + link.Length);

        static string Decode(Capture capture) => WebUtility.HtmlDecode(capture.Value);
    }

    private SafeHtml ToCard(string address, string text)
    {
        // Ingestion marks links that stand for a frame or player in this way.
        var isMarked = text.StartsWith(Mark, StringComparison.Ordinal);
        var title = isMarked ? text[2..] : text;
        // A frame without a title is called by its host.
        if (Uri.TryCreate(address, UriKind.Absolute, out var uri) && uri.Host.EndsWith(title, StringComparison.Ordinal))
            title = null;
        if ((Embed.Find(address) ?? (isMarked ? Embed.Find(address, hosts) : null)) is { } embed)
            return Card(embed, title);
        return isMarked && SafeUrl.RequireHttp(address) is { } known
            ? Card(new Uri(known).Host, known, title, SafeHtml.None, SafeHtml.None)
            : SafeHtml.None;
    }

    private static SafeHtml Card(string provider, string address, string? title, SafeHtml still, SafeHtml button)
    {
        var text = string.IsNullOrWhiteSpace(title)
            ? address[(address.IndexOf("//", StringComparison.Ordinal) + 2)..]
            : title;
        return SafeHtml.Format(
            $"<figure class=\"embed\">{still}<p><b>{provider}</b> <a href=\"{address}\" rel=\"external noopener\" dir=\"auto\">{text}</a></p>{button}</figure>"
        );
    }

    [GeneratedRegex(
        "\\G(?:<a href=\"([^\"]*)\"[^<>]*>([^<>]*)</a>(?: |<br>)*)+</p>",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Link();
}
