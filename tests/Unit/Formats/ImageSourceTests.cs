using System.Text.RegularExpressions;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>The best rendition of a picture is taken, as a browser on a wide screen does.</summary>
public sealed partial class ImageSourceTests
{
    [Theory]
    [InlineData("<img src='s.jpg' srcset='s.jpg 320w, l.jpg 1600w, m.jpg 800w'>", "l.jpg")]
    [InlineData("<img src='s.jpg' srcset='l.jpg 2600w, huge.jpg 9000w, m.jpg 800w'>", "l.jpg")]
    [InlineData("<img src='s.jpg' srcset='s.jpg, d.jpg 2x'>", "d.jpg")]
    [InlineData(
        "<img src='s.jpg' srcset='https://i.example/w_300,h_200/a.jpg 300w,https://i.example/w_900,h_600/a.jpg 900w'>",
        "https://i.example/w_900,h_600/a.jpg"
    )]
    [InlineData(
        "<picture><source media='(max-width: 600px)' srcset='narrow.jpg'><source type='image/jxl' srcset='new.jxl'><source srcset='wide.webp 1x, wider.webp 2x' type='image/webp'><img src='old.jpg'></picture>",
        "wider.webp"
    )]
    [InlineData("<picture><source media='print' srcset='p.jpg'><img src='old.jpg'></picture>", "old.jpg")]
    [InlineData("<img src='data:image/gif;base64,R0' data-src='real.jpg'>", "real.jpg")]
    [InlineData("<img src='/img/placeholder.png' data-lazy-srcset='a.jpg 300w, b.jpg 700w'>", "b.jpg")]
    [InlineData("<img src='data:image/gif;base64,R0' class=lazy><noscript><img src='real.jpg'></noscript>", "real.jpg")]
    [InlineData("<div class=lazy></div><noscript><img src='real.jpg'></noscript>", "real.jpg")]
    [InlineData("<img src='a.jpg'><noscript><img src='a.jpg?x'></noscript>", "a.jpg")]
    public void The_best_rendition_is_taken(string html, string address)
    {
        var body = HtmlCleaner.Clean($"<p>x {html}</p>", new Uri("https://paper.example/")).Value!.Html;
        Assert.Equal(
            [new Uri(new Uri("https://paper.example/"), address).AbsoluteUri],
            Source().Matches(body).Select(match => match.Groups[1].Value)
        );
    }

    [GeneratedRegex("src=\"([^\"]+)\"")]
    private static partial Regex Source();
}
