using System.Text;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Archives.Ghost;

/// <summary>Writes the HTML of a post that has only its editor's format: Lexical, Mobiledoc 0.3 or Markdown.</summary>
internal sealed class GhostSource(PostReport report)
{
    private const int MaxGreeting = 300;

    // The bits of a Lexical text's format, from the lowest.
    private static readonly string[] Formats = ["strong", "em", "s", "u", "code", "sub", "sup", "mark"];

    public string Write(JsonElement post)
    {
        var (lexical, mobiledoc) = (post.Text("lexical"), post.Text("mobiledoc"));
        if (ArchiveJson.Parse(lexical).Get("root") is { ValueKind: JsonValueKind.Object } root)
            return WriteChildren(root);
        if (ArchiveJson.Parse(mobiledoc) is var document && document.Get("sections").ValueKind == JsonValueKind.Array)
            return string.Concat(document.List("sections").Select(section => WriteSection(section, document)));
        return post.Text("markdown") is { } markdown ? WriteMarkdown(markdown)
            : (lexical ?? mobiledoc ?? post.Text("plaintext")) is { } text ? KeepUnknown("Its text", text)
            : "";
    }

    /// <summary>Keeps the cards that Ghost leaves out of a post's HTML because only mails show them.</summary>
    public void WithholdMailCards(JsonElement post)
    {
        if ((post.Text("lexical") ?? post.Text("mobiledoc")) is not { } json)
            return;
        if (
            !json.Contains("\"email", StringComparison.Ordinal) && !json.Contains("showOnWeb", StringComparison.Ordinal)
        )
            return;
        var document = ArchiveJson.Parse(json);
        var cards = document
            .Get("root")
            .List("children")
            .Select(node => (Name: node.Text("type"), Card: node))
            .Concat(document.List("cards").Select(card => (Name: card.At(0).Text(), Card: card.At(1))));
        foreach (var (name, card) in cards.Where(card => IsMailOnly(card.Name, card.Card)))
            WriteCard(name, card);
    }

    private static bool IsMailOnly(string? name, JsonElement card) =>
        name is "email" or "email-cta"
        || card.Get("visibility") is var visibility
            && (
                visibility.Text("showOnWeb") == "false"
                || visibility.IsTrue("emailOnly")
                || (
                    visibility.Get("web").Text("nonMember") == "false"
                    && visibility.Get("web").Text("memberSegment") is null
                )
            );

    private string WriteChildren(JsonElement node) => string.Concat(node.List("children").Select(WriteNode));

    private string WriteNode(JsonElement node) =>
        node.Text("type") switch
        {
            "text" or "extended-text" => Formats
                .Where((_, bit) => (node.Get("format").Number() >> bit & 1) == 1)
                .Aggregate(Escape(node.Text("text")), (html, tag) => Wrap(tag, html)),
            "linebreak" => "<br>",
            "tab" => " ",
            "paragraph" => Wrap("p", WriteChildren(node)),
            "heading" or "extended-heading" => Wrap(node.Text("tag") ?? "h2", WriteChildren(node)),
            "quote" or "extended-quote" => Wrap("blockquote", WriteChildren(node)),
            "aside" => Wrap("aside", Wrap("blockquote", WriteChildren(node))),
            "list" => Wrap(node.Text("listType") == "number" ? "ol" : "ul", WriteChildren(node)),
            "listitem" => Wrap("li", WriteChildren(node)),
            "link" or "autolink" => $"<a{ArchiveHtml.Attribute("href", node.Text("url"))}>{WriteChildren(node)}</a>",
            var card => WriteCard(card, node),
        };

    private string WriteSection(JsonElement section, JsonElement document) =>
        section.At(0).Number() switch
        {
            1 => Wrap(section.At(1).Text() ?? "p", WriteMarkers(section.At(2), document)),
            2 => ArchiveHtml.Figure(ArchiveHtml.Image(section.At(1).Text(), null), null),
            3 => Wrap(
                section.At(1).Text() ?? "ul",
                string.Concat(section.At(2).Items().Select(item => Wrap("li", WriteMarkers(item, document))))
            ),
            10 when document.Get("cards").At(section.At(1).Number()) is { ValueKind: JsonValueKind.Array } card =>
                WriteCard(card.At(0).Text(), card.At(1)),
            _ => KeepUnknown("A section", section.ToString()),
        };

    // A marker is: text (0) or atom (1), the markups that it opens, the number that it closes, and its value.
    private static string WriteMarkers(JsonElement markers, JsonElement document)
    {
        var (html, open) = (new StringBuilder(), new Stack<string>());
        foreach (var marker in markers.Items())
        {
            foreach (var markup in marker.At(1).Items().Select(place => document.Get("markups").At(place.Number())))
            {
                open.Push(ToTag(markup.At(0).Text()));
                var href = markup.At(1).Items().SkipWhile(part => part.Text() != "href").ElementAtOrDefault(1).Text();
                html.Append('<').Append(open.Peek()).Append(ArchiveHtml.Attribute("href", href)).Append('>');
            }
            var atom = document.Get("atoms").At(marker.At(3).Number());
            html.Append(
                marker.At(0).Number() == 0 ? Escape(marker.At(3).Text())
                : atom.At(0).Text() == "soft-return" ? "<br>"
                : Escape(atom.At(1).Text())
            );
            for (var count = marker.At(2).Number(); count > 0 && open.TryPop(out var tag); count--)
                html.Append("</").Append(tag).Append('>');
        }
        return html.ToString();
    }

    private string WriteCard(string? name, JsonElement card)
    {
        if (
            IsMailOnly(name, card)
            && card.Text("html") is { Length: < MaxGreeting } greeting
            && greeting.Contains("{first_name", StringComparison.Ordinal)
        )
            report.Mention(
                "greeting for mails",
                new Finding(
                    "import.greeting",
                    $"A greeting for mail recipients is left out: {ArchiveHtml.ExtractStart(greeting, MaxGreeting)}"
                )
            );
        else if (IsMailOnly(name, card))
            report.Withhold(
                card.Text("html") ?? card.Text("textValue") ?? Wrap("pre", Escape(card.ToString())),
                "card for mails",
                new Finding("import.mailCard", "A card for mail recipients was kept out of the public text.")
            );
        else if (
            card.Get("visibility").Get("web") is { ValueKind: JsonValueKind.Object } web
            && !web.IsTrue("nonMember")
        )
            return $"<!--kg-gated-block:begin-->{WriteOpenCard(name, card)}<!--kg-gated-block:end-->";
        else
            return WriteOpenCard(name, card);
        return "";
    }

    private string WriteOpenCard(string? name, JsonElement card)
    {
        var (caption, source, about) = (card.Text("caption"), card.Text("src"), card.Get("metadata"));
        return name switch
        {
            "html" => card.Text("html") ?? "",
            "markdown" or "card-markdown" => WriteMarkdown(card.Text("markdown") ?? ""),
            "image" => ArchiveHtml.Figure(WriteImage(card), caption),
            "gallery" => ArchiveHtml.Figure(string.Concat(card.List("images").Select(WriteImage)), caption),
            "embed" => ArchiveHtml.Figure(card.Text("html") ?? ArchiveHtml.Link(card.Text("url") ?? ""), caption),
            "code" or "codeblock" => ArchiveHtml.Figure(Wrap("pre", Escape(card.Text("code"))), caption),
            "hr" or "horizontalrule" => "<hr>",
            "paywall" => GhostCards.PaywallCard,
            "signup" => "<div class=\"kg-card kg-signup-card\"></div>",
            "bookmark" => GhostCards.WriteBookmark(
                card.Text("url"),
                about.Text("title"),
                about.Text("description"),
                caption
            ),
            "callout" => GhostCards.WriteCallout(card.Text("calloutEmoji"), card.Text("calloutText")),
            "toggle" => GhostCards.WriteToggle(card.Text("heading"), card.Text("content")),
            "button" => Wrap("p", ArchiveHtml.Link(card.Text("buttonUrl") ?? "", card.Text("buttonText"))),
            "file" => GhostCards.WriteFile(source, card.Text("fileTitle"), card.Text("fileCaption")),
            "audio" or "video" => ArchiveHtml.Player(name, source, card.Text("title"), card.Text("thumbnailSrc"))
                + Wrap("p", caption ?? ""),
            _ => KeepUnknown($"The card “{PlainText.ToLine(name, 40)}”", card.ToString()),
        };
    }

    private static string WriteImage(JsonElement image) => ArchiveHtml.Image(image.Text("src"), image.Text("alt"));

    private string WriteMarkdown(string markdown)
    {
        report.Hold(
            ArchiveState.Review,
            new Finding("import.markdown", "The export has no HTML for its Markdown, which is kept as written.")
        );
        return HtmlCleaner.TextToHtml(markdown);
    }

    private string KeepUnknown(string what, string source)
    {
        report.Hold(
            ArchiveState.Review,
            new Finding(
                "import.unconvertible",
                $"{what} has no HTML in the export and cannot be converted. Its source is kept."
            )
        );
        return Wrap("pre", Escape(source));
    }

    private static string Escape(string? text) => HtmlCleaner.Escape(text ?? "");

    private static string ToTag(string? name) => name?.All(char.IsAsciiLetterOrDigit) == true ? name : "span";

    private static string Wrap(string tag, string html) => $"<{ToTag(tag)}>{html}</{ToTag(tag)}>";
}
