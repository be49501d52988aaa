using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Recordings;

/// <summary>An uploaded recording, as the API shows it.</summary>
public sealed record TestRecording(TestSite Site, string Id, string Url)
{
    public static async Task<TestRecording> UploadAsync(TestSite site, byte[] file)
    {
        var reply = await SendAsync(site, "POST /api/recordings", file);
        Assert.True(reply.Status == 201, reply.Text);
        return new(site, reply["id"]!, reply["url"]!);
    }

    /// <summary>Uploads one of the files in this folder.</summary>
    public static Task<TestRecording> UploadAsync(TestSite site, string sample) =>
        UploadAsync(site, ReadSample(sample));

    public static byte[] ReadSample(string name) =>
        File.ReadAllBytes(Path.Combine(TestEnvironment.Root, "tests/EndToEnd/Recordings", name));

    /// <summary>Its item in the media library.</summary>
    public Task<TestStory.Reply> ReadAsync() => SendAsync(Site, $"GET /api/media/{Id}");

    /// <summary>Waits until the site has no conversion left, and returns its item.</summary>
    public async Task<TestStory.Reply> WaitForConversionAsync()
    {
        await Poll.UntilAsync("the end of all conversions", async () =>
            (await SendAsync(Site, "GET /api/recordings/conversions"))["pending"] == "0"
        );
        if (Site.IsHosted)
            await Site.SettleAsync();
        return await ReadAsync();
    }

    /// <summary>Stores a small file as a backup of release 0.4 has it: unprepared, and without a conversion.</summary>
    public static async Task<TestRecording> RestoreAsync(TestSite site, byte[] file, string type, string? id = null)
    {
        var recording = new Recording
        {
            Id = id ?? Convert.ToHexStringLower(SHA256.HashData(file), 0, 16),
            Type = type,
            Size = file.Length,
        };
        var chunk = new
        {
            id = recording.Id + "/0",
            recording,
            index = 0,
            content = file,
        };
        var reply = await SendAsync(site, "POST /api/backup/recordings", chunk);
        Assert.True(reply.Status < 300, reply.Text);
        return new(site, recording.Id, recording.Url);
    }

    /// <summary>The kinds of its omissions.</summary>
    public async Task<string> ListOmissionsAsync() =>
        string.Join(
            ' ',
            JsonNode.Parse((await ReadAsync())["omissions"] ?? "[]")!.AsArray().Select(part => part!["kind"])
        );
}
