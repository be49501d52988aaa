using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Outages;

/// <summary>
/// Runs each write of <c>writes.txt</c>, notes the calls between services that it makes, and repeats it with each call
/// failing in turn: before it arrives, and after it took effect.
/// </summary>
public sealed partial class EveryCallMayFailTests(FaultySite site, ITestOutputHelper output) : IClassFixture<FaultySite>
{
    // A write that polls repeats one call for as long as the machine is slow.
    private const int MaxRepeats = 3;

    public static TheoryData<string> Writes => [.. WriteScript.Writes.Select(script => script.Head)];

    [Fact]
    public void Every_write_of_the_newsroom_and_the_API_is_tried_or_says_why_not()
    {
        var routes = (
            from endpoint in ((HostedProgram)site.Server)
                .Services.GetRequiredService<EndpointDataSource>()
                .Endpoints.OfType<RouteEndpoint>()
            let path = Parameter().Replace(endpoint.RoutePattern.RawText!.TrimEnd('/'), "{$1}")
            where path.Split('/') is [_, "api" or "newsroom", ..] and not [_, "api", "inner", ..]
            from method in endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? []
            where !HttpMethods.IsGet(method) && !HttpMethods.IsHead(method) && !HttpMethods.IsOptions(method)
            select $"{method} {path}"
        ).ToHashSet();
        var tried = WriteScript.Writes.Select(script => FindRoute(routes, script.Head)).OfType<string>().ToHashSet();
        var untried = WriteScript
            .All.Where(script => script.Head.StartsWith("untried", StringComparison.Ordinal))
            .SelectMany(script => script.Lines)
            .ToList();
        output.WriteLine($"{routes.Count} writes: {tried.Count} tried, {untried.Count} not");

        var missing = routes.Except(tried).Except(untried).Order().ToList();
        Assert.True(missing is [], "Add these writes to writes.txt:\n" + string.Join('\n', missing));
        Assert.Empty(untried.Except(routes.Except(tried)));
    }

    [Theory, MemberData(nameof(Writes))]
    public async Task A_write_reports_a_failed_call_or_has_its_whole_effect_and_a_retry_finishes_it(string write)
    {
        var script = WriteScript.Writes.Single(one => one.Head == write);
        var owner = await site.GetOwnerAsync();
        var run = new WriteRun(site, owner, script);
        await run.PrepareAsync();
        var healthy = await AttemptAsync(run, null);
        Assert.True(healthy.Reply.Status < 400, Describe(healthy.Reply));
        var unfinished = await FindUnfinishedAsync(run);
        Assert.True(unfinished is null, unfinished);
        output.WriteLine(string.Join('\n', healthy.Calls));

        var faults = new Queue<Fault>(ListFaults(healthy.Calls));
        var findings = new List<string>();
        while (faults.Count > 0)
        {
            run = new(site, owner, script);
            await run.PrepareAsync();
            if (await TryNextFaultsAsync(run, script, faults) is { } finding)
                findings.Add(finding);
        }
        Assert.True(findings is [], string.Join('\n', findings));
    }

    // An attempt that failed before it wrote leaves the same things to the next, which saves making them again.
    private static async Task<string?> TryNextFaultsAsync(WriteRun run, WriteScript script, Queue<Fault> faults)
    {
        var fault = faults.Dequeue();
        var attempt = await AttemptAsync(run, fault);
        var finding = await CheckReportAsync(run, script, attempt.Reply);
        while (finding is null && attempt is { Reply.Status: >= 500, HasWritten: false } && faults.Count > 0)
        {
            var next = await AttemptAsync(run, faults.Peek());
            // The earlier attempt has written in its own service, so this one was its retry.
            if (next.Reply.Status is >= 400 and < 500 || !next.Calls.Contains(faults.Peek().Call))
                return await CheckRetryAsync(run, script, attempt, next) is { } rest ? $"{fault}: {rest}" : null;
            fault = faults.Dequeue();
            attempt = next;
            finding = await CheckReportAsync(run, script, attempt.Reply);
        }
        finding ??= await CheckEndAsync(run, script, attempt);
        return finding is null ? null : $"{fault}: {finding}";
    }

    // To its caller, the lost response of a read is a lost request.
    private static IEnumerable<Fault> ListFaults(List<Call> calls) =>
        from call in calls
        where call.Repeat < MaxRepeats
        from kind in new[] { CallFault.LostRequest, CallFault.LostResponse }
        where kind == CallFault.LostRequest || !call.IsRead
        select new Fault(call, kind);

    private static async Task<string?> CheckReportAsync(WriteRun run, WriteScript script, TestStory.Reply reply)
    {
        if (await run.IsSecretOutAsync())
            return "it appeared early";
        if (reply.Status < 400)
            return null;
        if (reply.Status is not (502 or 503))
            return "the outage was reported as " + Describe(reply);
        if (!WriteRun.IsPage(script.Head.Split(' ')[1]))
            return null;
        if (reply.Status != 503 || !reply.Headers.Contains("text/html"))
            return "a person got " + Describe(reply);
        return run.TypedWord is { } word && !reply.Text.Contains(word) ? "the form was lost" : null;
    }

    private static async Task<string?> CheckEndAsync(WriteRun run, WriteScript script, Attempt attempt)
    {
        if (attempt.Reply.Status < 400 && !script.List("warns").Any(attempt.Reply.Text.Contains))
            return await FindUnfinishedAsync(run) is { } missing
                ? $"it answered {attempt.Reply.Status}, but {missing}"
                : null;
        // The warning leaves the rest to a person.
        if (attempt.Reply.Status < 400 && !script.Lines.Contains("retried after a warning"))
            return null;
        return await CheckRetryAsync(run, script, attempt, await AttemptAsync(run, null));
    }

    private static async Task<string?> CheckRetryAsync(WriteRun run, WriteScript script, Attempt first, Attempt retry)
    {
        // The first attempt may have done the work, which the second then finds done.
        var mayBeRejected = first.HasWritten || script.HasEffects;
        if (retry.Reply.Status >= (mayBeRejected ? 500 : 400))
            return "the retry got " + Describe(retry.Reply);
        return await FindUnfinishedAsync(run) is { } rest ? $"the retry got {retry.Reply.Status}, but {rest}" : null;
    }

    private static async Task<string?> FindUnfinishedAsync(WriteRun run)
    {
        if (await run.FindMissingEffectAsync() is { } missing)
            return "this fails: " + missing;
        await run.PassOldTimeAsync();
        return await run.IsSecretOutAsync() ? "it appeared early" : null;
    }

    private static async Task<Attempt> AttemptAsync(WriteRun run, Fault? fault)
    {
        var calls = new List<Call>();
        var hasWritten = false;
        var reply = await run.SendAsync(line =>
        {
            var name = Id().Replace(line, "/*");
            lock (calls)
            {
                var call = new Call(name, calls.Count(known => known.Name == name));
                calls.Add(call);
                var kind = call == fault?.Call ? fault.Kind : CallFault.None;
                hasWritten |= !call.IsRead && kind != CallFault.LostRequest;
                return kind;
            }
        });
        return new(reply, calls, hasWritten);
    }

    // Routing prefers the route with the fewest parameters too.
    private static string? FindRoute(IEnumerable<string> routes, string write)
    {
        var line = string.Join(' ', write.Split(' ').Take(2)).Split('?')[0];
        return routes.Where(route => Regex.IsMatch(line, ToExpression(route))).MinBy(route => route.Count('{'));

        static string ToExpression(string route) =>
            "^" + Regex.Replace(route.Replace("/{**rest}", "(/.*)?"), @"\{\w+\}", "[^/]+") + "$";
    }

    private static string Describe(TestStory.Reply reply)
    {
        var message = Message().Match(reply.Text) is { Success: true } alert ? alert.Value : reply.Text;
        return $"{reply.Status} {message[..Math.Min(message.Length, 300)]}";
    }

    [GeneratedRegex(@"\{(\**\w+)[^/]*\}")]
    private static partial Regex Parameter();

    [GeneratedRegex(@"/(?:[^/]*\d[^/]*|[a-z]{16})(?=/|$)")]
    private static partial Regex Id();

    [GeneratedRegex("(?:role=\"alert\"|field-error)[^>]*>[^<]*")]
    private static partial Regex Message();

    private sealed record Call(string Name, int Repeat)
    {
        public bool IsRead => Name.StartsWith("GET ", StringComparison.Ordinal);

        public override string ToString() => Repeat == 0 ? Name : $"{Name} (repeat {Repeat})";
    }

    private sealed record Fault(Call Call, CallFault Kind)
    {
        public override string ToString() => $"{Kind} of {Call}";
    }

    private sealed record Attempt(TestStory.Reply Reply, List<Call> Calls, bool HasWritten);
}
