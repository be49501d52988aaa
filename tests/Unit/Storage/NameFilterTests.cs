using Broadsheet.Site.Terms;
using Broadsheet.Storage.Articles;
using Broadsheet.Tests.Unit.Rendering;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>Lists find an author or a topic in any case, by the keys that are stored already.</summary>
public sealed class NameFilterTests
{
    [Theory]
    [InlineData("İlker Işık", "İLKER IŞIK", true)]
    [InlineData("İlker Işık", "ilker ışık", true)]
    [InlineData("İLKER IŞIK", "İlker Işık", true)]
    [InlineData("Ali Yıldız-İnan", "ALİ YILDIZ-İNAN", true)]
    [InlineData("Yıldız", "YILDIZ", true)]
    [InlineData("ışık", "IŞIK", true)]
    [InlineData("Ida Lind", "IDA LIND", true)]
    [InlineData("Ida Lind", "ida lind", true)]
    [InlineData("Sınır", "Sinir", false)]
    [InlineData("İlker Işık", "İlker", false)]
    public void A_name_is_found_in_Turkish_case_too(string name, string typed, bool isFound)
    {
        var article = ArticleSamples.Plain() with { Bylines = [new() { Name = name }], Topics = [name] };
        var stored = FilterKey.ForTerms(ArticleFilter.GetTerms(article, null));
        Assert.All(["author", "topic"], field =>
        {
            var query = new QueryCollection(new Dictionary<string, StringValues> { [field] = typed });
            var filter = ArticleFilter.Parse(query).Value!;
            var isIndexed = FilterKey.ForTerms(filter.ChooseTerms(null)).Intersect(stored).Any();
            Assert.Equal((isFound, isFound), (isIndexed, filter.Matches(article, null)));
        });
    }
}
