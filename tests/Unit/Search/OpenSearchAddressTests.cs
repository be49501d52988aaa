using Broadsheet.Hosting;
using Broadsheet.Search.Engines.OpenSearch;
using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>The setting <c>ConnectionStrings__OpenSearch</c>.</summary>
public sealed class OpenSearchAddressTests
{
    [Theory]
    [InlineData("http://node:9200", "http://node:9200/", "broadsheet")]
    [InlineData(
        "https://me:secret@one:9200,[::1]:9201,three/news",
        "https://one:9200/ https://[::1]:9201/ https://three/",
        "news"
    )]
    public void A_connection_names_hosts_and_an_index(string connection, string hosts, string alias)
    {
        var address = new OpenSearchAddress(connection);
        Assert.Equal((hosts, alias), (string.Join(' ', address.Hosts), address.Alias));
    }

    [Theory]
    [InlineData("node:9200")]
    [InlineData("https://me:hunter2/x@node")]
    [InlineData("https://me:x@hunter2@node")]
    [InlineData("https://me:hunter2@node:port")]
    [InlineData("https://me:hunter2@node/*")]
    [InlineData("https://me:hunter2@node/News")]
    public void A_wrong_connection_is_rejected_without_its_password(string connection) =>
        Assert.DoesNotContain(
            "hunter2",
            Assert.Throws<StartException>(() => new OpenSearchAddress(connection)).Message
        );
}
