using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Pictures;
using Broadsheet.Tests.Unit.Rendering;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Publication;

/// <summary>Focal points and ended rights are applied by the clock alone.</summary>
public sealed class PictureRulesTests
{
    private const string Ending = "<img src=\"https://a.example/1.jpg?a&amp;b\" alt=\"\">";
    private const string Staying = "<img src=\"https://a.example/2.jpg\" alt=\"\">";

    private static readonly Picture First = new() { MediaId = new('1', 32), Address = "https://a.example/1.jpg?a&b" };
    private static readonly Picture Second = new() { MediaId = new('2', 32), Address = "https://a.example/2.jpg" };

    private readonly FakeTimeProvider time = new();
    private readonly PictureRules rules;

    public PictureRulesTests()
    {
        var records = new SiteRecords();
        var rule = new PictureRule
        {
            Focus = new() { X = 0.1, Y = 0.9 },
            RightsEnd = time.GetUtcNow().AddHours(1),
        };
        records.Apply([
            new SiteRecord
            {
                Kind = SiteRecordKinds.Picture,
                Key = First.MediaId!,
                Stamp = 1,
                Json = JsonSerializer.Serialize(rule, JsonDefaults.Options),
            },
        ]);
        rules = new(records, time);
    }

    [Fact]
    public void A_file_leaves_an_article_at_the_end_of_its_right()
    {
        var article = ArticleSamples.Plain() with
        {
            Pictures = [First, Second],
            Videos =
            [
                new()
                {
                    Address = "https://a.example/1.mp4",
                    Poster = First.Address,
                    Still = First,
                },
                new() { Address = "https://a.example/2.mp4", MediaId = First.MediaId },
            ],
        };
        time.Advance(TimeSpan.FromHours(1) - TimeSpan.FromMilliseconds(1));
        var before = rules.Apply(article);
        Assert.Equal([0.1, null], before.Pictures.Select(picture => picture.ChosenFocus?.X));
        Assert.Equal((2, 0.9), (before.Videos.Count, before.Videos[0].Still!.ChosenFocus!.Y));

        time.Advance(TimeSpan.FromMilliseconds(1));
        var after = rules.Apply(article);
        Assert.Equal([Second], after.Pictures);
        Assert.Equal([new Video { Address = "https://a.example/1.mp4" }], after.Videos);
    }

    [Theory]
    [InlineData($"<p>A</p><figure>{Ending}<figcaption><p>Gone <em>too</em></p></figcaption></figure>", "<p>A</p>")]
    [InlineData($"<p>A {Ending}</p><figure>{Ending}</figure>", "<p>A </p>")]
    [InlineData(
        $"<figure>{Ending}{Staying}<figcaption>Both</figcaption></figure>",
        $"<figure>{Staying}<figcaption>Both</figcaption></figure>"
    )]
    [InlineData(
        $"<figure>{Ending}<figcaption>1</figcaption></figure><figure>{Staying}<figcaption>2</figcaption></figure>",
        $"<figure>{Staying}<figcaption>2</figcaption></figure>"
    )]
    public void A_caption_leaves_the_text_with_its_only_picture(string body, string expected)
    {
        time.Advance(TimeSpan.FromHours(1));
        Assert.Equal(expected, rules.Apply(body, [First, Second]).Body);
    }

    [Theory]
    [InlineData("640-16x9-0x100.webp", true)]
    [InlineData("320-1x1-29x57.jpg", true)]
    [InlineData("640-16x9-029x57.webp", false)]
    [InlineData("640-16x9-101x0.webp", false)]
    [InlineData("640-16x9-+1x0.webp", false)]
    [InlineData("640-30x70.webp", false)]
    public void A_crop_has_one_name_for_each_focal_point(string name, bool isValid) =>
        Assert.Equal(isValid ? name : null, Rendition.FindByName(name)?.Name);
}
