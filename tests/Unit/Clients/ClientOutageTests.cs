using System.Net;
using System.Net.Http.Json;
using Broadsheet.Clients.Rendering;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Stores;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace Broadsheet.Tests.Unit.Clients;

/// <summary>Calls that read their own responses tell an outage from "none", and from a full disk.</summary>
public sealed class ClientOutageTests : HttpMessageHandler, IHttpClientFactory
{
    private static readonly Medium Picture = new()
    {
        Id = "a",
        Width = 1,
        Height = 1,
        Focus = new() { X = 0, Y = 0 },
    };

    // Null: the connection is refused.
    private HttpStatusCode? status;

    private MediaClient Media => new(this, TimeProvider.System);

    private RenderingServiceClient Rendering => new(this, TimeProvider.System);

    public HttpClient CreateClient(string name) => new(this, false) { BaseAddress = new("http://127.0.0.1") };

    [Theory]
    [InlineData(null)]
    [InlineData(HttpStatusCode.InternalServerError)]
    [InlineData(HttpStatusCode.ServiceUnavailable)]
    public async Task No_answer_is_an_outage(HttpStatusCode? failure)
    {
        status = failure;
        var settings = new ModuleSettingsClient(this, new ConfigurationBuilder().Build());
        Func<Task>[] calls =
        [
            () => Media.FindAsync("a", default),
            () => Media.SaveAsync(Picture, [], default),
            () => Media.ReadRenditionAsync("/media/a/320.jpg", default),
            () => Media.RetryConversionAsync("a", default),
            () => new UploadClient(this, TimeProvider.System).CopyAsync("a", 1, Stream.Null, default),
            () => new ConversionClient(this, TimeProvider.System).ClaimAsync(isUrgentOnly: false, default),
            () => Rendering.HasPageAsync("/news", default),
            () => Rendering.ReadFileAsync("/icon.png", default),
            () => Rendering.ReadFeedAsync("/feed.xml", 1, default),
            () => settings.ReadAsync("comments", default),
        ];

        await Assert.AllAsync(calls, call => Assert.ThrowsAsync<OutageException>(call));
    }

    [Fact]
    public async Task Something_missing_is_an_answer()
    {
        status = HttpStatusCode.NotFound;

        Assert.Equal(404, (await Media.FindAsync("a", default)).Problem?.Status);
        Assert.Null(await Media.ReadRenditionAsync("/media/a/320.jpg", default));
        Assert.False(await Rendering.HasPageAsync("/news", default));
        Assert.Empty(await Rendering.ReadFileAsync("/icon.png", default).RequireAsync());
    }

    [Theory]
    [InlineData(HttpStatusCode.NotFound)]
    [InlineData(HttpStatusCode.MethodNotAllowed)]
    public async Task A_missing_endpoint_for_timelines_is_an_outage_and_no_empty_list(HttpStatusCode missing)
    {
        status = missing;
        var timelines = new TimelineClient(this, TimeProvider.System);

        await Assert.ThrowsAsync<OutageException>(() => timelines.ListAsync(["a"], default));
    }

    [Fact]
    public async Task A_full_disk_at_Storage_keeps_its_status()
    {
        status = HttpStatusCode.InsufficientStorage;

        Assert.Equal(507, (await Media.RetryConversionAsync("a", default))?.Status);
        var failure = await Assert.ThrowsAsync<HttpRequestException>(() => Media.SaveAsync(Picture, [], default));
        Assert.True(StoreFailure.FromException(failure)?.IsFull);
    }

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    ) =>
        status is { } code
            ? Task.FromResult(new HttpResponseMessage(code) { Content = JsonContent.Create(new { detail = "No." }) })
            : throw new HttpRequestException("Connection refused");
}
