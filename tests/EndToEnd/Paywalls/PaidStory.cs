using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Paywalls;

/// <summary>An article with a word, a picture, a document and a recording behind its paywall marker.</summary>
internal sealed record PaidStory(
    TestStory Story,
    string Word,
    TestPicture Picture,
    string Document,
    string Path,
    string Body
)
{
    public const string Teaser = "The council met on Monday.";
    public const string Offer = "The rest of this article is for members.";

    public string[] Secrets => [Word, Picture.Id, Document.Split('/')[^2]];

    public static async Task<PaidStory> PublishAsync(TestSite site, string? level = "paid")
    {
        var story = new TestStory(site);
        // Letters alone, so that it is a word for the spelling suggestions too.
        var word =
            "q" + string.Concat(story.Marker[1..13].Select(digit => (char)('a' + Convert.ToInt32($"{digit}", 16))));
        var picture = await TestPicture.UploadAsync(site);
        var file = System.Text.Encoding.ASCII.GetBytes("%PDF-1.4 " + word);
        var document = (await ApiCall.SendAsync(site, "POST /api/media/documents?name=minutes.pdf", file))["url"]!;
        var body =
            $"<p>{Teaser}</p><hr id=\"paywall\"><p>Behind closed doors, {word} won. "
            + $"<a href=\"{document}\">Minutes</a></p>"
            + $"<figure><img src=\"/media/{picture.Id}/320.jpg\" alt=\"{word}\"></figure>";
        var reply = await story.PostAsync(
            new
            {
                body,
                restrictedTo = level,
                topics = "Council",
                bylines = "Ada Berg",
                audio = new[] { new { address = $"https://radio.invalid/{word}.mp3" } },
            }
        );
        Assert.True(reply.Status == 202, reply.Text);
        return new(story, word, picture, document, await site.WaitForPathAsync(story.Id), body);
    }
}
