using Xunit;

namespace Broadsheet.Tests.Unit.Gateway;

public sealed class MirrorArticleTests(MirroredGatewayFixture edge) : IClassFixture<MirroredGatewayFixture>
{
    [Fact]
    public async Task A_mirror_serves_the_main_copy_of_an_article_if_its_own_cannot_be_rendered()
    {
        edge.EnableMirrors();
        using var request = new HttpRequestMessage(HttpMethod.Get, MirroredGatewayFixture.MainOnlyArticle);
        request.Headers.Host = "plain.example";

        using var response = await edge.Client.SendAsync(request);

        Assert.Equal("main", await response.Content.ReadAsStringAsync());
    }
}
