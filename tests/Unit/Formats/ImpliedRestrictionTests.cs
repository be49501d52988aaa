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
    [InlineData("""{"isAccessibleForFree":false}""", "paid", 0)]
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
}
