using Broadsheet.Tests.EndToEnd.Outages;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Conventions;

/// <summary>Tries the conventions with each write of the API in <c>writes.txt</c>.</summary>
public sealed class EveryWriteTests(FaultySite site) : IClassFixture<FaultySite>
{
    private const string Strict = "Prefer: handling=strict";

    private static readonly string[] Conditions =
    [
        "If-Match: \"987654\"",
        "If-None-Match: \"1\"",
        "If-Unmodified-Since: Sat, 01 Jan 2000 00:00:00 GMT",
    ];

    public static TheoryData<string> Writes =>
        [
            .. WriteScript
                .Writes.Select(script => script.Head)
                .Where(head => head.Split(' ')[1].StartsWith("/api/", StringComparison.Ordinal)),
        ];

    [Theory, MemberData(nameof(Writes))]
    public async Task A_spoilt_write_gets_400_and_changes_nothing_and_a_repeated_one_is_answered_once(string write)
    {
        var script = WriteScript.Writes.Single(one => one.Head == write);
        var run = new WriteRun(site, await site.GetOwnerAsync(), script);
        await run.PrepareAsync();
        var isPost = write.StartsWith("POST ", StringComparison.Ordinal);
        string[] headers = isPost ? [Strict, "Idempotency-Key: " + Guid.NewGuid()] : [Strict];

        var before = await run.FindMissingEffectAsync();
        // Files and agencies' documents have formats of their own.
        var hasOwnJson = !write.Contains(" @") && !write.Contains("/api/documents");
        // A search is a read, also by POST: it names an unknown parameter in a header, and ignores conditions.
        var isRead = write.Contains("/search ");
        foreach (var (fault, name) in new RequestSpoiler(write).Spoil(run.Request, hasOwnJson).Skip(isRead ? 1 : 0))
        {
            var rejected = await run.SendChangedAsync(_ => fault);
            Assert.True(rejected.Status == 400 && rejected.Text.Contains(name), $"{fault}\n{rejected.Text}");
        }
        foreach (
            var condition in Conditions.Where(one =>
                !isRead && !script.List("header").Any(own => own.Split(':')[0] == one.Split(':')[0])
            )
        )
        {
            var rejected = await run.SendChangedAsync(request => request, condition);
            Assert.True(rejected.Status is 400 or 404 or 412, $"{condition}\n{rejected.Status} {rejected.Text}");
        }
        Assert.Equal(before is null, await run.FindMissingEffectAsync() is null);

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
}
