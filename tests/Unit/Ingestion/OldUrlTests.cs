using Broadsheet.Contracts;
using Broadsheet.Ingestion.Imports;
using Xunit;

namespace Broadsheet.Tests.Unit.Ingestion;

public sealed class OldUrlTests
{
    [Theory]
    [InlineData("/about", true)]
    [InlineData("/about/team", false)]
    public void The_URL_of_a_page_fails_if_readers_get_a_Markdown_file_there(string file, bool fails)
    {
        var page = new ImportPost(Erasure.CreateTombstone("any", default), ImportTarget.Page)
        {
            Place = new("about", IsKnown: false),
        };
        var url = new OldUrl("/about/", "About") { Post = page };

        Assert.Equal(fails, url.Judge(new("/about", null), new HashSet<string?> { file }) is not null);
    }
}
