using Broadsheet.Tests.EndToEnd.Outages;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Conventions;

/// <summary>Tries the conventions with each write of the API in <c>writes.txt</c>.</summary>
public sealed class EveryWriteTests(FaultySite site) : IClassFixture<FaultySite>
{
    private const string Strict = "Prefer: handling=strict";

    public static TheoryData<string> Writes =>
        [
            .. WriteScript
                .Writes.Select(script => script.Head)
                .Where(head => head.Split(' ')[1].StartsWith("/api/", StringComparison.Ordinal)),
        ];

    [Theory, MemberData(nameof(Writes))]
    public async Task A_strict_write_with_an_unknown_field_changes_nothing_and_a_repeated_one_is_answered_once(
        string write
    )
    {
        var script = WriteScript.Writes.Single(one => one.Head == write);
        var run = new WriteRun(site, await site.GetOwnerAsync(), script);
        await run.PrepareAsync();
        var isPost = write.StartsWith("POST ", StringComparison.Ordinal);
        string[] headers = isPost ? [Strict, "Idempotency-Key: " + Guid.NewGuid()] : [Strict];

        // Files and agencies' documents have formats of their own.
        if (!write.Contains(" @") && !write.Contains("/api/documents"))
        {
            var before = await run.FindMissingEffectAsync();
            var rejected = await run.SendChangedAsync(AddField, headers);
            Assert.True(rejected.Status == 400 && rejected.Text.Contains("zzColour"), rejected.Text);
            Assert.Equal(before is null, await run.FindMissingEffectAsync() is null);
        }

        var first = await run.SendChangedAsync(request => request, headers);
        Assert.True(first.Status < 300, first.Text);
        if (isPost)
            AssertRepeats(first, await run.SendChangedAsync(request => request, headers), write);
        Assert.Null(await run.FindMissingEffectAsync());
    }

    private static void AssertRepeats(TestStory.Reply first, TestStory.Reply second, string write)
    {
        var path = write.Split(' ', '?')[1];
        if (path.Split('/')[^1] is "preview" or "search" or "find" or "subtitles")
            Assert.DoesNotContain("Idempotent-Replayed", second.Headers);
        else if (path.Split('/')[^1] is "keys" or "webhooks" or "share" or "invitations" or "recovery-link")
            Assert.Equal((409, "idempotency.done"), (second.Status, second["code"]));
        else
        {
            Assert.Equal((first.Status, first.Text), (second.Status, second.Text));
            Assert.Contains("Idempotent-Replayed: true", second.Headers);
        }
    }

    private static string AddField(string request)
    {
        const string Field = "\"zzColour\":\"red\"";
        var parts = request.Split(' ', 3);
        var body = parts.ElementAtOrDefault(2) ?? "{}";
        var start = body.IndexOf('{') + 1;
        return $"{parts[0]} {parts[1]} {body.Insert(start, body[start] == '}' ? Field : Field + ",")}";
    }
}
