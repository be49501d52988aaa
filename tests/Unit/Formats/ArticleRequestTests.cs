using System.Text;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

public sealed class ArticleRequestTests
{
    [Theory]
    [InlineData("{'embargoe':'2040-01-01T00:00:00Z'}", "embargoe", "embargo")]
    [InlineData("{'restrictTo':['paid']}", "restrictTo", "restrictedTo")]
    [InlineData("{'publish_at':'2040-01-01T00:00:00Z'}", "publish_at", "publishAt")]
    [InlineData("{'pictures':[{},{'captoin':'A quay'}]}", "pictures[1].captoin", "caption")]
    [InlineData("{'pictures':[{'focus':{'x':0,'y':0,'xx':1}}]}", "pictures[0].focus.xx", "x")]
    [InlineData("{'source':{'nmae':null}}", "source.nmae", "name")]
    [InlineData("{'topics':[{'name':'Quay','visibility':'internal'}]}", "topics[0].visibility", "name")]
    [InlineData("{'liftsEmbargo':true}", "liftsEmbargo", "embargo")]
    public void An_unknown_field_is_rejected_with_its_path_and_the_nearest_name(
        string json,
        string path,
        string nearest
    )
    {
        var problem = Parse(json).Problem!;

        Assert.Equal((400, "ignoredInput", path), (problem.Status, problem.Code, problem.Field));
        Assert.Equal(nearest, problem.Arguments!["nearest"]);
        Assert.Contains(nearest, problem.Detail);
    }

    [Theory]
    [InlineData("{'publishAt':'04/05/2020 10:00'}", "publishAt")]
    [InlineData("{'embargoUntil':4070941200}", "embargoUntil")]
    [InlineData("{'unpublishAt':'next Friday'}", "unpublishAt")]
    [InlineData("{'sponsoredBy':{'name':'Quay Bank'}}", "sponsoredBy")]
    [InlineData("{'slug':7}", "slug")]
    [InlineData("{'translationOf':'abcdefgh23456777'}", "translationOf")]
    [InlineData("{'audio':[{'address':'a','credit':7}]}", "audio[0].credit")]
    [InlineData("{'visibility':'staff'}", "visibility")]
    [InlineData("{'isAccessibleForFree':'no'}", "isAccessibleForFree")]
    [InlineData("{'embargo':'2040-01-01T00:00:00Z','Embargo':null}", "Embargo")]
    public void An_unreadable_value_is_rejected_with_its_path(string json, string path) =>
        Assert.StartsWith(path + ":", Parse(json).Problem!.Detail);

    [Theory]
    [InlineData("{}", false, null)]
    [InlineData("{'embargo':null}", true, null)]
    [InlineData("{'publishAt':null}", false, null)]
    [InlineData("{'embargo':null,'publishAt':'2040-01-01T00:00:00Z'}", false, 2040)]
    [InlineData("{'embargo':'2041-01-01T00:00:00Z','embargoUntil':'2040-01-01T00:00:00Z'}", false, 2041)]
    public void Only_null_says_that_there_is_no_embargo_and_the_latest_time_counts(string json, bool lifts, int? year)
    {
        var draft = Parse(json).Value!.ToDraft();

        Assert.Equal((lifts, year), (draft.LiftsEmbargo, draft.Embargo?.Year));
    }

    [Fact]
    public void A_stored_article_can_be_sent_back_but_its_fields_are_unknown_elsewhere()
    {
        var stored = new Article
        {
            Id = "abcdefgh23456777",
            Language = "en",
            Section = ["News"],
            Headline = "The quay opens",
            Body = "<p>At noon.</p>",
            Bylines = [new() { Name = "Ida Quist" }],
            FirstPublished = DateTimeOffset.UnixEpoch,
            Updated = DateTimeOffset.UnixEpoch,
            Source = new() { Id = "api", Name = "The Quay" },
        };
        var ignored = new List<string>();

        var sent = ArticleRequest.Parse(
            JsonSerializer.SerializeToUtf8Bytes(stored, JsonDefaults.Options),
            null,
            ignored
        );

        Assert.Equal(["Ida Quist"], sent.Value!.Bylines!);
        Assert.Superset(new HashSet<string> { "id", "version", "source.id" }, ignored.ToHashSet());
        Assert.Equal("restricted", Parse("{'headline':'The quay opens','restricted':true}").Problem!.Field);
    }

    private static Result<ArticleRequest> Parse(string json) =>
        ArticleRequest.Parse(Encoding.UTF8.GetBytes(json.Replace('\'', '"')), null);
}
