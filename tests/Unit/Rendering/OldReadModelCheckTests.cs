using Broadsheet.Rendering.ReadModel;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

public sealed class OldReadModelCheckTests
{
    [Theory]
    [InlineData("rendering2.db", true)]
    [InlineData("rendering6.db-wal", true)]
    [InlineData("livePosts6", true)]
    [InlineData("rendering" + IReadModel.Shape + ".db", false)]
    [InlineData("articles" + IReadModel.Shape, false)]
    [InlineData("articles100", false)]
    [InlineData("rendering-site.db", false)]
    [InlineData("siteRecords", false)]
    public void Only_the_parts_of_a_lower_shape_are_old(string name, bool isOld) =>
        Assert.Equal(isOld, OldReadModelCheck.IsOld(name));
}
