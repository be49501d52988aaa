using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;

namespace Broadsheet.Rendering.Newsletters;

/// <summary>Adapts markup to mail. It is the site's own or sanitised, so its attributes have double quotes.</summary>
internal static partial class MailBody
{
    /// <summary>
    /// An article's text with styled links, and only with the site's own pictures. Another server would learn who
    /// opens the mail.
    /// </summary>
    public static SafeHtml Prepare(string body, SiteOptions site, string accent, IEnumerable<Picture> pictures)
    {
        var files = pictures.Select(picture => PictureUrls.Find(site, picture)).OfType<PictureFile>().ToList();
        var own = $"<img src=\"{site.AddressOf("/")}";
        return SafeHtml.FromTrusted(
            Tag()
                .Replace(body, tag => tag.Groups["name"].Value switch
                    {
                        "img" when tag.Value.StartsWith(own, StringComparison.Ordinal) => Fit(tag.Value, files),
                        "img" => "",
                        // The elements of story cards are styled already.
                        _ when tag.Value.Contains(" style=\"", StringComparison.Ordinal) => tag.Value,
                        "a" => $"<a class=\"link\" style=\"color:{accent}\"" + tag.Value["<a".Length..],
                        "table" => "<table class=\"data\" cellpadding=\"6\"" + tag.Value["<table".Length..],
                        _ => tag.Value,
                    })
        );
    }

    /// <summary>The text part of a mail: paragraphs, with the URL of each link after its words.</summary>
    public static string ToText(SafeHtml html)
    {
        var url = "";
        var text = Tag()
            .Replace(html.ToString().ReplaceLineEndings(" "), tag =>
            {
                if (tag.Groups["name"].Value == "a")
                    url = tag.Groups["url"].Value;
                return tag.Groups["name"].Value switch
                {
                    "/a" when url.Length > 0 => $" &lt;{url}&gt;",
                    "img" when tag.Value.Split('"') is [_, "logo", _, var name, ..] => name,
                    "li" => "\n- ",
                    "br" or "/tr" or "/dt" or "/dd" => "\n",
                    "/td" or "/th" => " ",
                    "/p" or "/h1" or "/h2" or "/h3" or "/h4" or "/ul" or "/ol" or "/table" or "/figure" or "/pre" =>
                        "\f",
                    _ => "",
                };
            });
        const StringSplitOptions Tidy = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;
        var paragraphs = text.Split('\f', Tidy).Select(paragraph => string.Join('\n', paragraph.Split('\n', Tidy)));
        return WebUtility.HtmlDecode(string.Join("\n\n", paragraphs)) + "\n";
    }

    // Outlook for Windows ignores max-width, and shows a picture in the size that its attributes or its file give.
    private static string Fit(string tag, List<PictureFile> files)
    {
        if (tag.Contains(" style=\"", StringComparison.Ordinal))
            return tag;
        var file = files.Find(file => tag.Contains($"\"{file.Address}\"", StringComparison.Ordinal));
        var width = Math.Min(file?.Width ?? MailView.Width, MailView.Width);
        return $"<img width=\"{width}\" style=\"max-width:100%;height:auto\""
            + Size().Replace(tag["<img".Length..], "");
    }

    [GeneratedRegex(" (?:width|height)=\"[0-9]+\"", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Size();

    [GeneratedRegex(
        """<(?<name>(?>/?[a-z][a-z0-9]*))(?>\shref="(?<url>[^"]*)"|"[^"]*"|[^"<>])*>""",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Tag();
}
