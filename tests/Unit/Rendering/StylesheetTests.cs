using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Pages;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

public sealed class StylesheetTests : RenderingServiceTestBase
{
    private static readonly ProcessStateReported Own = new()
    {
        Service = "rendering",
        Process = "rendering-1",
        Version = ProductVersion.Current,
        Revision = ProductVersion.Revision,
        ReportedAt = ArticleSamples.Noon,
        Missing = new Dictionary<string, string>(),
        Warnings = new Dictionary<string, string>(),
    };

    private static readonly ProcessStateReported Earlier = Own with { Process = "rendering-2", Revision = null };

    [Theory]
    [InlineData("/")]
    [InlineData("/news")]
    [InlineData("/search")]
    [InlineData("/about")]
    public async Task A_page_links_the_stylesheet_and_names_it_to_the_gateway(string path)
    {
        using var page = await Reader.GetAsync(path);
        var html = await page.Content.ReadAsStringAsync();
        var url = Stylesheet.Plain.File.Path;
        Assert.Contains($"<link rel=\"stylesheet\" href=\"{url}\">", html);
        Assert.DoesNotContain("<style>", html);
        Assert.Equal([$"<{url}>; rel=preload; as=style"], page.Headers.GetValues("Link"));
        Assert.False(page.Headers.Contains("Speculation-Rules"));
    }

    [Fact]
    public async Task The_stylesheet_of_every_other_design_is_served_for_ever()
    {
        Assert.Distinct(Stylesheet.All.Select(sheet => sheet.Inline.Hash));
        foreach (var sheet in Stylesheet.All)
        {
            using var response = await Reader.GetAsync(sheet.File.Path);
            Assert.Equal(sheet.Inline.Text, await response.Content.ReadAsStringAsync());
            Assert.Contains("immutable", response.Headers.CacheControl!.ToString());
        }
    }

    [Fact]
    public async Task A_page_of_another_release_gets_the_present_stylesheet_of_its_design()
    {
        using var response = await Reader.GetAsync("/assets/site-0000.0123456789ab.css");
        Assert.Equal(Stylesheet.Plain.Inline.Text, await response.Content.ReadAsStringAsync());
        Assert.True(response.Headers.CacheControl!.NoStore);
        using var unknown = await Reader.GetAsync("/assets/site-9000.0123456789ab.css");
        Assert.Equal(HttpStatusCode.NotFound, unknown.StatusCode);
    }

    [Fact]
    public Task The_offline_page_contains_its_stylesheet() => AssertInlineAsync("/offline.en.html");

    [Fact]
    public Task Pages_contain_the_stylesheet_while_another_build_is_running()
    {
        Services.GetRequiredService<OtherBuilds>().Record(Earlier);
        return AssertInlineAsync("/");
    }

    [Fact]
    public void Another_build_counts_as_gone_only_when_reports_arrive_without_it()
    {
        var time = new FakeTimeProvider();
        var builds = new OtherBuilds(time);
        Assert.False(builds.Record(Own));
        Assert.False(builds.Record(Earlier with { Service = "search" }));
        Assert.False(builds.MayBeRunning);

        Assert.True(builds.Record(Earlier));
        Assert.False(builds.Record(Earlier));
        time.Advance(TimeSpan.FromSeconds(20));
        builds.Record(Own);
        time.Advance(TimeSpan.FromHours(1));
        Assert.True(builds.MayBeRunning);
        builds.Record(Own);
        Assert.False(builds.MayBeRunning);
    }

    [Fact]
    public void Only_a_gateway_that_does_not_cache_stylesheets_counts_as_another_build()
    {
        var builds = new OtherBuilds(new FakeTimeProvider());
        Assert.False(builds.Record(Own with { Service = "gateway", Revision = "another" }));
        Assert.True(builds.Record(Earlier with { Service = "gateway" }));
    }

    private async Task AssertInlineAsync(string path)
    {
        using var page = await Reader.GetAsync(path);
        var html = await page.Content.ReadAsStringAsync();
        var style = Regex.Match(html, "(?s)<style>(.*?)</style>").Groups[1].Value;
        Assert.Equal(Stylesheet.Plain.Inline.Text, style);
        Assert.DoesNotContain("rel=\"stylesheet\"", html);
        Assert.Equal(
            ["sha256-" + Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(style)))],
            page.Headers.GetValues("Inline-Styles")
        );
    }
}
