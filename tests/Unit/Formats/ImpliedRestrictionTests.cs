using System.Text;
using Broadsheet.Formats.Articles;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

public sealed class ImpliedRestrictionTests
{
    [Theory]
    [InlineData("""{"visibility":"members"}""", "members", 0)]
    [InlineData("""{"Visibility":"Paid"}""", "paid", 0)]
    [InlineData("""{"visibility":"tiers"}""", "paid", 1)]
    [InlineData("""{"visibility":"status:-free"}""", "paid", 1)]
    [InlineData("""{"visibility":["paid"]}""", "paid", 0)]
    [InlineData("""{"isAccessibleForFree":"https://schema.org/False"}""", "paid", 0)]
    [InlineData("""{"isAccessibleForFree":"https://schema.org/True","visibility":["web",{"app":true}]}""", null, 0)]
    [InlineData("""{"isAccessibleForFree":false}""", "paid", 0)]
    [InlineData("""{"is_accessible_for_free":"False"}""", "paid", 0)]
    [InlineData("""{"visibility":"public","isAccessibleForFree":true}""", null, 0)]
    [InlineData("""{"visibility":"paid","restrictedTo":[]}""", null, 0)]
    [InlineData("""{"visibility":"tiers","restrictedTo":"patron"}""", "patron", 0)]
    public void Fields_of_other_systems_restrict_an_article_that_names_no_readers(
        string json,
        string? level,
        int doubts
    )
    {
        var draft = ArticleRequest.Parse(Encoding.UTF8.GetBytes(json), null).Value!.ToDraft();
        Assert.Equal(level, draft.RestrictedTo?.SingleOrDefault());
        Assert.Equal(doubts, draft.Doubts.Count);
    }

    [Theory]
    [InlineData("'abcdefgh23456777'", 1)]
    [InlineData("{'ID':'abcdefgh23456777'}", 1)]
    [InlineData("{'id':'abcdefgh23456777','version':0}", 1)]
    [InlineData("{'id':'abcdefgh23456777','version':'latest'}", 1)]
    [InlineData("{'id':'abcdefgh23456777','version':3}", 3)]
    [InlineData("'my-own-guid'", null)]
    [InlineData("{'guid':'abcdefgh23456777'}", null)]
    [InlineData("17", null)]
    public void An_original_without_a_version_is_linked_and_any_other_value_is_ignored(string value, int? version)
    {
        var json = $"{{'translationOf':{value}}}".Replace('\'', '"');
        var sent = ArticleRequest.Parse(Encoding.UTF8.GetBytes(json), null).Value!;
        Assert.Equal(version, sent.TranslationOf?.Version);
        Assert.Equal(version is null, sent.Unknown?.ContainsKey("translationOf") == true);
    }
}
