using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Microsoft.Data.Sqlite;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <summary>
/// Troubles of one machine, planted one after the other: the doctor names each in a sentence with a remedy.
/// </summary>
[Trait("duration", "long")]
public sealed class OneProcessDoctorTests
{
    [Fact]
    public async Task Troubles_of_a_running_site_are_named()
    {
        await using var site = new AllInOneProcess();
        await using var disk = await SmallDisk.MountAsync(site.Data);
        try
        {
            await site.InitializeAsync();
            await Doctor.AssertSaysAsync(site, "1 mirror cannot be reached: https://mirror.invalid", "DNS");
            await Doctor.AssertSaysAsync(
                site,
                $"There is no backup in {site.Folder}.",
                "every day",
                arguments: ["--backup", site.Folder]
            );

            var keyFile = Path.Combine(site.Data, "api-key");
            await File.WriteAllTextAsync(keyFile, site.Key);
            if (!OperatingSystem.IsWindows())
                File.SetUnixFileMode(keyFile, UnixFileMode.UserRead | UnixFileMode.GroupRead);
            await Doctor.AssertSaysAsync(site, "Other users of this machine can read", "chmod 600", WithData(site));

            await using var publisher = await LocalWebServer.StartAsync(SendFeedAsync);
            await AddSourceAsync(site, "Without hub", $"http://127.0.0.1:{publisher.Port}/feed.xml");
            await Doctor.AssertSaysAsync(site, "1 source gets no deliveries from its hub: Without hub.", "polling");
            await AddSourceAsync(site, "Gone feed", "http://127.0.0.1:9/feed.xml");
            await Doctor.AssertSaysAsync(site, "1 source failed at the last poll: Gone feed.", "/ops/sources");

            disk.Fill();
            await Doctor.AssertSaysAsync(site, "The disk is full", "Make room");
        }
        finally
        {
            if (site.Server is not null)
                await site.Server.KillAsync();
        }
    }

    [Fact]
    public async Task The_reason_of_a_failed_start_is_named()
    {
        await using var site = new AllInOneProcess();
        await site.InitializeAsync();
        await site.Server.StopAsync();
        site.Settings["Gateway__RenderConcurrency"] = "0";
        await Assert.ThrowsAsync<InvalidOperationException>(() => site.RestartAsync());
        await Doctor.AssertSaysAsync(
            site,
            "The site could not start: Gateway__RenderConcurrency",
            "Correct that",
            WithData(site)
        );

        site.Settings.Clear();
        SetVersion(site, 1_000);
        await Assert.ThrowsAsync<InvalidOperationException>(() => site.RestartAsync());
        await Doctor.AssertSaysAsync(site, "was written by a newer version", "Correct that", WithData(site));

        await using var other = await LocalWebServer.StartAsync(context => context.Response.WriteAsync("Hello"));
        await Doctor.AssertSaysAsync(
            site,
            "Another program answers at",
            "free port",
            arguments: ["--to", $"http://127.0.0.1:{other.Port}"]
        );
    }

    [Fact]
    public async Task An_expired_certificate_is_named()
    {
        using var key = RSA.Create(2_048);
        var yesterday = DateTimeOffset.UtcNow.AddDays(-1);
        using var certificate = new CertificateRequest(
            "CN=127.0.0.1",
            key,
            HashAlgorithmName.SHA256,
            RSASignaturePadding.Pkcs1
        ).CreateSelfSigned(yesterday.AddDays(-90), yesterday);
        await using var site = new AllInOneProcess();
        await using var gateway = await LocalWebServer.StartAsync(
            context => context.Response.WriteAsJsonAsync(new { status = "healthy" }),
            certificate
        );
        await Doctor.AssertSaysAsync(
            site,
            "The certificate of 127.0.0.1 ended on ",
            "Renew it",
            arguments: ["--to", $"https://127.0.0.1:{gateway.Port}"]
        );
    }

    private static Dictionary<string, string> WithData(AllInOneProcess site) => new() { ["Data"] = site.Data };

    private static async Task AddSourceAsync(AllInOneProcess site, string name, string address)
    {
        using var added = await site.Operator.PostAsJsonAsync(
            "/api/sources",
            new
            {
                policy = TestSite.AgencyPolicy,
                name,
                address,
            }
        );
        Assert.Equal(HttpStatusCode.Created, added.StatusCode);
    }

    // Its hub does not answer.
    private static Task SendFeedAsync(HttpContext context)
    {
        var self = $"http://{context.Request.Host}{context.Request.Path}";
        context.Response.ContentType = "application/atom+xml";
        return context.Response.WriteAsync(
            $"""
            <feed xmlns="http://www.w3.org/2005/Atom">
              <id>{self}</id><title>News</title><updated>2026-05-03T08:00:00Z</updated>
              <link rel="self" href="{self}"/><link rel="hub" href="http://127.0.0.1:9/hub"/>
            </feed>
            """
        );
    }

    private static void SetVersion(AllInOneProcess site, int version)
    {
        using var file = new SqliteConnection($"Data Source={Path.Combine(site.Data, "storage.db")};Pooling=false");
        file.Open();
        using var command = file.CreateCommand();
        command.CommandText = $"PRAGMA user_version = {version}";
        command.ExecuteNonQuery();
    }
}
