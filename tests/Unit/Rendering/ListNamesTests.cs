using Broadsheet.Rendering.ReadModel;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>Lists are stored by name, but links to them are computed. Both must follow the same rules.</summary>
public sealed class ListNamesTests
{
    // If a name changes, raise the shape too. Otherwise old articles link to lists that do not exist.
    [Fact]
    public void Names_of_lists_change_only_with_the_shape_of_the_read_model()
    {
        var article = ArticleSamples.Plain() with { Topics = ["C++", "C#", "R&D", "Straße", "İzmir", "L'été", "東京"] };
        Assert.Equal(
            "7 edition:first news news/politics topic:c-plus-plus slug:topic:c topic:c-sharp topic:r-d topic:strasse "
                + "topic:izmir topic:lété slug:topic:lete topic:東京 author:mara-velde",
            IReadModel.Shape + string.Join(' ', ListNames.ForArticle(article with { SectionPath = "news/politics" }))
        );
    }
}
