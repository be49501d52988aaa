using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
public sealed class DistributedInternalAccessTests(HostedDistributedSite site) : InternalAccessTests
{
    [Theory]
    [InlineData("ingestion")]
    [InlineData("storage")]
    [InlineData("search")]
    [InlineData("rendering")]
    public async Task Services_reject_requests_without_the_service_token(string service)
    {
        await AssertAllRejectedAsync(site.GetInternalAddress(service));
        using var health = await site.Reader.GetAsync(new Uri(site.GetInternalAddress(service), "/health/live"));
        Assert.Equal(HttpStatusCode.OK, health.StatusCode);
    }

    [Fact]
    public async Task Rendering_makes_a_page_of_a_preview_that_is_not_cached_indexed_or_shared()
    {
        var story = new TestStory(site);
        var preview = await story.SendAsync("POST /api/preview", story.Create());
        using var request = new HttpRequestMessage(
            HttpMethod.Post,
            new Uri(site.GetInternalAddress("rendering"), "/render")
        )
        {
            Content = JsonContent.Create(JsonNode.Parse(preview["article"]!)),
        };
        request.Headers.Add("Broadsheet-Token", DistributedSite.ServiceToken);
        using var response = await site.Reader.SendAsync(request);
        var page = await response.Content.ReadAsStringAsync();
        Assert.True(response.Headers.CacheControl!.NoStore);
        Assert.True(response.Headers.Contains("Inline-Styles"));
        foreach (
            var part in (string[])[$"<h1>First {story.Marker}</h1>", story.Body, "content=\"noindex\"", " data-preview"]
        )
            Assert.Contains(part, page);
        foreach (var part in (string[])["rel=\"canonical\"", "og:url", "class=\"share\"", " data-live=", " data-save="])
            Assert.DoesNotContain(part, page);
    }

    [Fact]
    public async Task Newsrooms_key_names_the_person_alone_and_opens_nothing_through_the_gateway()
    {
        var key = Convert.ToHexStringLower(
            HMACSHA256.HashData(Encoding.UTF8.GetBytes(DistributedSite.ServiceToken), "newsroom"u8)
        );
        var ingestion = site.GetInternalAddress("ingestion");
        Assert.Contains("\"name\":\"Mara\",\"scopes\":[\"read\"]", await AskAsync(ingestion, "Mara"));
        Assert.Contains("\"status\":401", await AskAsync(ingestion, null));
        Assert.Contains("\"status\":401", await AskAsync(site.Address, "Mara"));

        async Task<string> AskAsync(Uri host, string? person)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(host, "/api/me"));
            request.Headers.Authorization = new("Bearer", key);
            request.Headers.Add("Broadsheet-Token", DistributedSite.ServiceToken);
            if (person is not null)
            {
                request.Headers.Add("On-Behalf-Of", person);
                request.Headers.Add("On-Behalf-Scopes", "read");
            }
            using var response = await site.Reader.SendAsync(request);
            return await response.Content.ReadAsStringAsync();
        }
    }

    [Fact]
    public async Task Storage_rejects_media_that_is_not_a_picture()
    {
        const string Id = "abcdefabcdefabcdefabcdefabcdef01";
        const string Medium = "{\"id\":\"" + Id + "\",\"width\":40,\"height\":30,\"focus\":{\"x\":0.5,\"y\":0.5}}";
        using var request = new HttpRequestMessage(
            HttpMethod.Put,
            new Uri(site.GetInternalAddress("storage"), $"/articles/media/{Id}?medium={Uri.EscapeDataString(Medium)}")
        )
        {
            Content = new StringContent("not a picture"),
        };
        request.Headers.Add("Broadsheet-Token", DistributedSite.ServiceToken);
        using var answer = await site.Reader.SendAsync(request);
        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        using var rendition = await site.Reader.GetAsync($"/media/{Id}/320.jpg");
        Assert.Equal(HttpStatusCode.NotFound, rendition.StatusCode);
    }
}
