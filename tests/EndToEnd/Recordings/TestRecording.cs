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
}
