using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Json;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Https;

/// <summary>The files of <c>deploy/https</c>, run by real proxies in front of a site.</summary>
[Trait("level", "all")]
public sealed class HttpsProxyTests(ProxiedSite fixture) : IClassFixture<ProxiedSite>
{
    private static int lastReader = 1;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Certificates_of_the_domain_and_a_mirror_are_issued_and_renewed_without_a_failed_request()
    {
        // Caddy renews in the last third of the lifetime.
        await using var proxy = new ReverseProxy(fixture.Site.Address) { Validity = TimeSpan.FromSeconds(30) };
        await proxy.StartAsync("Caddyfile");

        // Caddy 2.6 can deny one of two names that need a certificate at the same instant, so they begin apart.
        var first = ReadUntilRenewedAsync(ProxiedSite.Domain);
        await Task.Delay(TimeSpan.FromSeconds(4), Cancellation);
        await Task.WhenAll(first, ReadUntilRenewedAsync(ProxiedSite.Mirror));

        async Task ReadUntilRenewedAsync(string domain)
        {
            var serials = new ConcurrentQueue<string>();
            using var reader = proxy.CreateClient(onCertificate: serials.Enqueue);
            reader.DefaultRequestHeaders.ConnectionClose = true;
            using var keepingReader = proxy.CreateClient();
            using var timeout = new CancellationTokenSource(TestSite.DefaultTimeout);
            // Any failed request throws.
            while (serials.Count(serial => serial != serials.First()) < 10)
            {
                Assert.False(timeout.IsCancellationRequested, $"No renewal for {domain}:\n{proxy.Output}");
                Assert.Contains("</html>", await reader.GetStringAsync($"https://{domain}/", Cancellation));
                Assert.Contains("</html>", await keepingReader.GetStringAsync($"https://{domain}/", Cancellation));
                await Task.Delay(50, Cancellation);
            }
        }
    }

    [Fact]
    public async Task An_http_mirror_a_disabled_mirror_and_a_foreign_name_get_no_certificate()
    {
        await using var proxy = new ReverseProxy(fixture.Site.Address);
        await proxy.StartAsync("Caddyfile");
        using var reader = proxy.CreateClient();
        using var desk = CreateDesk(proxy);
        await SwitchMirrorAsync(on: false, HttpStatusCode.MisdirectedRequest);
        try
        {
            foreach (var domain in new[] { ProxiedSite.PlainMirror, ProxiedSite.Mirror, "foreign.invalid" })
            {
                var failure = await Assert.ThrowsAsync<HttpRequestException>(() =>
                    reader.GetAsync($"https://{domain}/", Cancellation)
                );
                Assert.Equal(HttpRequestError.SecureConnectionError, failure.HttpRequestError);
            }
            Assert.Contains("</html>", await reader.GetStringAsync($"http://{ProxiedSite.PlainMirror}/", Cancellation));
        }
        finally
        {
            await SwitchMirrorAsync(on: true, HttpStatusCode.PermanentRedirect);
        }

        async Task SwitchMirrorAsync(bool on, HttpStatusCode expected)
        {
            using var response = await desk.PutAsJsonAsync("/api/mirrors/" + ProxiedSite.Mirror, new { on });
            response.EnsureSuccessStatusCode();
            await Poll.UntilAsync("the mirror's new state", async () =>
                (await reader.GetAsync($"http://{ProxiedSite.Mirror}/")).StatusCode == expected
            );
        }
    }

    [Theory]
    [InlineData("Caddyfile")]
    [InlineData("examples/Caddyfile")]
    [InlineData("examples/nginx.conf")]
    public async Task Host_scheme_client_address_events_and_large_uploads_pass_the_proxy(string file)
    {
        await using var proxy = new ReverseProxy(fixture.Site.Address);
        await proxy.StartAsync(file);
        using var reader = proxy.CreateClient(NextReaderAddress());
        using var desk = CreateDesk(proxy);
        foreach (var domain in new[] { ProxiedSite.Domain, ProxiedSite.Mirror })
            await Poll.ForAsync<string>($"a certificate for {domain}", async () =>
                await reader.GetStringAsync($"https://{domain}/")
            );

        // The gateway must believe none of these.
        reader.DefaultRequestHeaders.Add("X-Forwarded-Host", "foreign.invalid");
        reader.DefaultRequestHeaders.Add("X-Forwarded-Proto", "https");
        using var redirect = await reader.GetAsync($"http://{ProxiedSite.Domain}/latest", Cancellation);
        Assert.Equal($"https://{ProxiedSite.Domain}/latest", redirect.Headers.Location?.ToString());
        using var page = await reader.GetAsync("/", Cancellation);
        Assert.Equal(HttpStatusCode.OK, page.StatusCode);
        Assert.True(page.Headers.Contains("Strict-Transport-Security"));
        using var mirrorNewsroom = await reader.GetAsync($"https://{ProxiedSite.Mirror}/newsroom", Cancellation);
        Assert.Equal(HttpStatusCode.NotFound, mirrorNewsroom.StatusCode);

        using var stream = await OpenEventsAsync(reader);
        Assert.Equal(HttpStatusCode.OK, stream.StatusCode);
        reader.DefaultRequestHeaders.Add("X-Forwarded-For", "203.0.113.9");
        using var secondStream = await OpenEventsAsync(reader);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, secondStream.StatusCode);
        using var otherReader = proxy.CreateClient(NextReaderAddress());
        using var otherStream = await OpenEventsAsync(otherReader);
        Assert.Equal(HttpStatusCode.OK, otherStream.StatusCode);

        var story = new TestStory(fixture.Site);
        await TestSite.ReadAcceptedIdAsync(await desk.PostAsJsonAsync("/api/articles", story.Create(), Cancellation));
        using var events = new StreamReader(await stream.Content.ReadAsStreamAsync(Cancellation));
        using var timeout = new CancellationTokenSource(TestSite.DefaultTimeout);
        while (!(await events.ReadLineAsync(timeout.Token))!.Contains(story.Marker, StringComparison.Ordinal)) { }

        using var black = NetVips.Image.Black(2200, 2200, bands: 3);
        using var picture = new ByteArrayContent(black.PngsaveBuffer(compression: 0));
        picture.Headers.ContentType = new("image/png");
        Assert.InRange(picture.Headers.ContentLength!.Value, 14_000_000, 16_000_000);
        using var upload = await desk.PostAsync("/api/media", picture, Cancellation);
        Assert.True(upload.IsSuccessStatusCode, await upload.Content.ReadAsStringAsync(Cancellation));

        // 72 MB of silent MP3 frames: more than the largest body that the gateway takes on other paths.
        var frames = new byte[417 * 180_000];
        for (var at = 0; at < frames.Length; at += 417)
            (frames[at], frames[at + 1], frames[at + 2]) = (0xFF, 0xFB, 0x90);
        using var episode = new ByteArrayContent(frames);
        using var recording = await desk.PostAsync("/api/recordings", episode, Cancellation);
        Assert.Equal(HttpStatusCode.Created, recording.StatusCode);
    }

    // The gateway may still count the streams of the test before.
    private static string NextReaderAddress() => $"127.0.0.{Interlocked.Increment(ref lastReader)}";

    private static async Task<HttpResponseMessage> OpenEventsAsync(HttpClient reader)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/live?topics=home");
        request.Headers.Accept.ParseAdd("text/event-stream");
        return await reader.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Cancellation);
    }

    private HttpClient CreateDesk(ReverseProxy proxy)
    {
        var desk = proxy.CreateClient();
        desk.DefaultRequestHeaders.Authorization = new("Bearer", fixture.Site.Key);
        return desk;
    }
}
