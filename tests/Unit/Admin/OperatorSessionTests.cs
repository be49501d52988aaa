using System.Net;
using Broadsheet.Admin.Access;
using Broadsheet.Api;
using Broadsheet.Api.Ops;
using Broadsheet.Ingestion;
using Broadsheet.Ingestion.Ops;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.Admin;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Admin;

/// <summary>Sign-in to the operators' pages, and the end of sessions.</summary>
public sealed class OperatorSessionTests : IDisposable
{
    private const string Key = "the-right-key-0123456789";
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;
    private readonly FakeTimeProvider time = new();
    private readonly IngestionDatabase file;
    private readonly SqliteApiKeyStore keys;
    private readonly OperatorSessionService session;

    public OperatorSessionTests()
    {
        file = new IngestionDatabase(Path.Combine(folder, "ingestion.db"));
        keys = new SqliteApiKeyStore(file.Sqlite);
        session = CreateSessionService(Key);
    }

    public void Dispose()
    {
        file.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    // Like in another process, or after a restart.
    private OperatorSessionService CreateSessionService(string? configured) =>
        new(
            new ApiKeyVerifier(keys, new AccessOptions(configured), time),
            new SqliteOperatorSessionStore(file.Sqlite),
            time
        );

    private static DefaultHttpContext CreateRequest(
        string client = "192.0.2.1",
        string? cookie = null,
        string scheme = "https"
    )
    {
        var context = new DefaultHttpContext { Connection = { RemoteIpAddress = IPAddress.Loopback } };
        context.Request.Headers["X-Forwarded-For"] = client;
        context.Request.Headers["X-Forwarded-Proto"] = scheme;
        if (cookie is not null)
            context.Request.Headers.Cookie = cookie;
        return context;
    }

    private async Task<string> SignInForCookieAsync(
        OperatorSessionService session,
        string key = Key,
        string scheme = "https"
    )
    {
        var context = CreateRequest(scheme: scheme);
        Assert.Equal(SignInOutcome.Done, await session.SignInAsync(context, $" {key} "));
        return context.Response.Headers.SetCookie.ToString().Split(';')[0];
    }

    [Fact]
    public async Task The_session_cookie_is_a_random_token_hidden_from_scripts_and_other_sites()
    {
        var context = CreateRequest();
        Assert.Equal(SignInOutcome.Done, await session.SignInAsync(context, Key));
        Assert.Matches(
            "^__Host-broadsheet-ops=[0-9a-f]{64}; max-age=43200; path=/; secure; samesite=strict; httponly$",
            context.Response.Headers.SetCookie.ToString()
        );
        var plain = CreateRequest(scheme: "http");
        await session.SignInAsync(plain, Key);
        Assert.Matches(
            "^broadsheet-ops=[0-9a-f]{64}; max-age=43200; path=/ops; samesite=strict; httponly$",
            plain.Response.Headers.SetCookie.ToString()
        );

        var (one, other) = (await SignInForCookieAsync(session), await SignInForCookieAsync(session));
        Assert.NotEqual(one, other);
        Assert.NotNull(await session.GetFormTokenAsync(CreateRequest(cookie: one)));
        Assert.NotEqual(
            await session.GetFormTokenAsync(CreateRequest(cookie: one)),
            await session.GetFormTokenAsync(CreateRequest(cookie: other))
        );
        // A cookie from plain HTTP, which others may have set, is not valid over HTTPS. A key is not a cookie.
        foreach (
            var wrong in new[]
            {
                one.Replace("__Host-", ""),
                "__Host-broadsheet-ops=" + Key,
                "__Host-broadsheet-ops=" + ApiKeyRecord.ComputeHash(Key),
                one[..^1] + "!",
            }
        )
            Assert.Null(await session.GetFormTokenAsync(CreateRequest(cookie: wrong)));
        Assert.Null(await session.GetFormTokenAsync(CreateRequest()));
    }

    [Fact]
    public async Task A_session_is_valid_in_every_process_and_after_a_restart()
    {
        var cookie = await SignInForCookieAsync(session);
        Assert.NotNull(await CreateSessionService(Key).GetFormTokenAsync(CreateRequest(cookie: cookie)));
    }

    [Fact]
    public async Task A_session_ends_after_twelve_hours_or_two_idle_hours()
    {
        var cookie = await SignInForCookieAsync(session);
        for (var hours = 0; hours < 11; hours++)
        {
            time.Advance(TimeSpan.FromHours(1));
            Assert.NotNull(await session.GetFormTokenAsync(CreateRequest(cookie: cookie)));
        }
        time.Advance(TimeSpan.FromHours(1));
        Assert.Null(await session.GetFormTokenAsync(CreateRequest(cookie: cookie)));

        var idle = await SignInForCookieAsync(session);
        time.Advance(TimeSpan.FromMinutes(119));
        Assert.NotNull(await session.GetFormTokenAsync(CreateRequest(cookie: idle)));
        time.Advance(TimeSpan.FromMinutes(120));
        Assert.Null(await session.GetFormTokenAsync(CreateRequest(cookie: idle)));
    }

    [Fact]
    public async Task Signing_out_also_invalidates_copies_of_the_session_cookie()
    {
        var cookie = await SignInForCookieAsync(session);
        var leaving = CreateRequest(cookie: cookie);
        await session.SignOutAsync(leaving);
        Assert.StartsWith(
            "__Host-broadsheet-ops=; max-age=0; path=/; secure",
            leaving.Response.Headers.SetCookie.ToString()
        );
        Assert.Null(await session.GetFormTokenAsync(CreateRequest(cookie: cookie)));
    }

    [Fact]
    public async Task Removing_a_key_ends_its_sessions()
    {
        var (key, stored) = ApiKeyRecord.Create("an editor's", time.GetUtcNow());
        await keys.AddAsync(stored, CancellationToken.None);
        var (his, mine) = (await SignInForCookieAsync(session, key), await SignInForCookieAsync(session));
        Assert.NotNull(await session.GetFormTokenAsync(CreateRequest(cookie: his)));
        await keys.RemoveAsync(stored.Hash, evenTheLast: true, CancellationToken.None);
        Assert.Null(await session.GetFormTokenAsync(CreateRequest(cookie: his)));
        Assert.NotNull(await session.GetFormTokenAsync(CreateRequest(cookie: mine)));
        // After a start with another key in the settings.
        Assert.Null(
            await CreateSessionService("another-key-0123456789ab").GetFormTokenAsync(CreateRequest(cookie: mine))
        );
    }

    [Fact]
    public async Task A_client_is_blocked_for_ten_minutes_after_five_wrong_keys()
    {
        for (var attempt = 0; attempt < 5; attempt++)
            Assert.Equal(SignInOutcome.WrongKey, await session.SignInAsync(CreateRequest(), "wrong"));
        Assert.Equal(SignInOutcome.TooManyAttempts, await session.SignInAsync(CreateRequest(), Key));
        Assert.Equal(SignInOutcome.Done, await session.SignInAsync(CreateRequest("192.0.2.2"), Key));
        // The client's own value comes before the one that the gateway adds.
        Assert.Equal(
            SignInOutcome.TooManyAttempts,
            await session.SignInAsync(CreateRequest("198.51.100.7, 192.0.2.1"), Key)
        );
        time.Advance(TimeSpan.FromMinutes(10));
        Assert.Equal(SignInOutcome.Done, await session.SignInAsync(CreateRequest(), Key));
    }

    [Fact]
    public async Task A_form_is_accepted_only_with_its_token_and_from_our_own_origin()
    {
        var proof = (await session.GetFormTokenAsync(CreateRequest(cookie: await SignInForCookieAsync(session))))!;
        Assert.True(OperatorSessionService.IsOwnForm(CreateRequest(), proof, proof));
        Assert.False(OperatorSessionService.IsOwnForm(CreateRequest(), proof, null));
        Assert.False(OperatorSessionService.IsOwnForm(CreateRequest(), proof, proof[1..]));
        foreach (
            var (from, ours) in new[]
            {
                ("same-origin", true),
                ("none", true),
                ("same-site", false),
                ("cross-site", false),
            }
        )
        {
            var context = CreateRequest();
            context.Request.Headers["Sec-Fetch-Site"] = from;
            Assert.Equal(ours, OperatorSessionService.IsOwnForm(context, proof, proof));
        }
    }

    [Fact]
    public void Text_from_a_source_is_escaped_on_the_operators_page()
    {
        var source = new SourceReport
        {
            Id = "aaaa",
            Name = "<script>alert(1)</script>",
            Address = "https://a.example/?\"><img src=x onerror=alert(1)>",
            LastError = "<b>",
            Dropped = ["“<i>”"],
            Latest = [new RecentArticle("x", "</li><script>", time.GetUtcNow())],
            Title = "<u>",
            Format = "RSS <2>",
            Language = "en\" onfocus=\"alert(1)",
        };
        var page = new OpsPage(time.GetUtcNow());
        var pages =
            SourceView.Details(page, source).ToString()
            + SourcesView.List(page, [source])
            + SourcesView.FeedCandidates(
                page,
                "\"><script>",
                [new FeedCandidate("https://a.example/\"x", "<script>", "<i>", "<i>", 1, ["<script>"])]
            );
        Assert.DoesNotContain("<script", pages);
        Assert.DoesNotContain("<img", pages);
        Assert.DoesNotContain("<b>", pages);
        Assert.DoesNotContain("<i>", pages);
        Assert.DoesNotContain("\" onfocus", pages);
    }
}
