using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Site.Social;
using Broadsheet.Social.Networks;
using Xunit;

namespace Broadsheet.Tests.Unit.Social;

public sealed class PostTextTests
{
    [
        Theory,
        InlineData("کشتی‌ها برمی‌گردند "),
        InlineData("👨‍👩‍👧‍👦"),
        InlineData("<b>&amp; $1 <&> "),
        InlineData("渡轮"),
        InlineData("http://a.io ")
    ]
    public async Task Long_texts_fit_each_network_and_keep_the_label_the_headline_and_the_link(string unit)
    {
        await using var rig = new SocialRig();
        await rig.StartAsync();
        var article = rig.CreateArticle() with
        {
            Headline = unit + "!",
            Standfirst = string.Concat(Enumerable.Repeat(unit, 600)),
            SponsoredBy = "A&B",
        };
        var link = "https://paper.example/articles/" + article.Id;
        await rig.StoreAsync(article);

        foreach (var post in rig.World.Networks.Select(network => Assert.Single(network.Posts.Values)))
        {
            var parts = post.Text.Split("\n\n");
            Assert.Equal(["Sponsored by A&B", article.Headline, link], [parts[0], parts[1], parts[3]]);
            Assert.StartsWith(unit + unit, parts[2]);
            Assert.StartsWith(parts[2].TrimEnd('…'), article.Standfirst, StringComparison.Ordinal);
            Assert.EndsWith("…", parts[2]);
            Assert.NotNull(post.Picture);
        }
        var bluesky = rig.World.Networks[2].List(article.Id)[0];
        var index = JsonNode.Parse(bluesky.Record!)!["facets"]!.AsArray()[^1]!["index"]!;
        Assert.Equal(
            link,
            Encoding.UTF8.GetString(
                Encoding.UTF8.GetBytes(bluesky.Text)[(int)index["byteStart"]!..(int)index["byteEnd"]!]
            )
        );

        await rig.StoreAsync(rig.AddNote(article with { Headline = article.Standfirst }, article.Standfirst));
        Assert.All(rig.World.Networks, network =>
            Assert.Contains("Correction: " + unit, Assert.Single(network.List(article.Id)).Text)
        );
    }

    [Theory]
    [InlineData("@mayor and (@ann@town.example)", "@\u2060mayor and (@\u2060ann@town.example)")]
    [InlineData("tips@paper.example https://town.example/@ann #ferry", null)]
    public void Mentions_are_broken_but_addresses_and_links_stay(string text, string? expected) =>
        Assert.Equal(
            expected ?? text,
            new PostText(SocialNetwork.Mastodon, 500).Compose(new(text, "en", ""), null, "")
        );
}
