using System.Net;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.Polling;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>
/// A feed that turns out to be large is left for the few polls of slow hosts. One that has moved for good is followed.
/// </summary>
public sealed class FeedPollerTests : HttpMessageHandler, IHttpClientFactory
{
    private const string Address = "http://large.example/";

    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;
    private readonly FakeTimeProvider time = new(DateTimeOffset.UnixEpoch.AddYears(56));
    private readonly PollingServices services;
    private int megabytes = 2;
    private Func<HttpRequestMessage, HttpResponseMessage?> respond = _ => null;

    public FeedPollerTests() =>
        services = new PollingServices(folder, this, time, new ReadingQueue(time, 1, () => TimeSpan.Zero));

    private SqliteSourceStore Sources => services.Sources;

    private FeedPoller Poller => services.Poller;

    HttpClient IHttpClientFactory.CreateClient(string name) => new(this, disposeHandler: false);

    [Fact]
    public async Task A_large_feed_is_postponed_once_and_read_at_the_next_poll()
    {
        var source = await AddSourceAsync();
        await Poller.PollOrPostponeAsync(source, CancellationToken.None);
        var state = (await Sources.FindAsync(source.Id, CancellationToken.None))!.State;
        Assert.Equal((0, 0L, 0), (state.Failures, state.Accepted, state.Polls));
        Assert.Null(state.LastError);
        Assert.Equal(time.GetUtcNow(), state.NextPoll);
        Assert.True(services.Queue.IsSlow("large.example"));
        Assert.Equal(1, (await Poller.PollOrPostponeAsync(source, CancellationToken.None)).Accepted);
    }

    [Fact]
    public async Task A_large_feed_is_read_at_once_when_an_operator_polls_it() =>
        Assert.Equal(1, (await Poller.PollAsync(await AddSourceAsync(), CancellationToken.None)).Accepted);

    [Fact]
    public async Task An_ordinary_feed_is_read_at_its_first_poll()
    {
        megabytes = 0;
        Assert.Equal(1, (await Poller.PollOrPostponeAsync(await AddSourceAsync(), CancellationToken.None)).Accepted);
        Assert.False(services.Queue.IsSlow("large.example"));
    }

    [Fact, Trait("duration", "slow")]
    public async Task Many_long_articles_are_taken_in_over_several_polls()
    {
        var items = Enumerable
            .Range(0, 45)
            .Select(number =>
                $"<item><guid>{number}</guid><title>News {number}</title>"
                + $"<description>{new string('x', 99_993)}</description></item>"
            );
        respond = _ => new HttpResponseMessage(HttpStatusCode.OK)
        {
            Content = new StringContent($"<rss><channel>{string.Concat(items)}</channel></rss>"),
        };
        var source = await AddSourceAsync();
        var polls = new List<PollResult>();
        for (var poll = 0; poll < 4; poll++)
            polls.Add(await Poller.PollAsync(source, CancellationToken.None));
        Assert.Equal([20, 20, 5, 0], polls.Select(poll => poll.Accepted));
        Assert.Equal("25 more items are left for the next polls, because they are many.", polls[0].Dropped.Single());
    }

    [Fact]
    public async Task The_whole_items_of_a_feed_that_breaks_off_are_taken_in_and_its_report_says_so()
    {
        const string Start =
            "<rss><channel><item><guid>1</guid><title>Ferry sails</title></item><item><guid>2</guid><title>Quay op";
        respond = _ => new HttpResponseMessage(HttpStatusCode.OK) { Content = new BrokenOffContent(Start) };
        var poll = await Poller.PollAsync(await AddSourceAsync(), CancellationToken.None);
        Assert.Equal((1, null), (poll.Accepted, poll.Error));
        Assert.Contains(poll.Dropped, reason => reason.Contains("was truncated", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_kill_in_words_goes_to_review_once_and_leaves_the_article()
    {
        const string Item = "<item><guid>ferry</guid><title>TITLE</title><description>Sails.</description></item>";
        var title = "Ferry sails";
        respond = _ => new HttpResponseMessage(HttpStatusCode.OK)
        {
            Content = new StringContent($"<rss><channel>{Item.Replace("TITLE", title)}</channel></rss>"),
        };
        var source = await AddSourceAsync();
        await Poller.PollAsync(source, CancellationToken.None);
        title = "MANDATORY KILL: Ferry sails";
        var poll = await Poller.PollAsync(source, CancellationToken.None);
        Assert.Equal((1, 1), (poll.Accepted, poll.Review));
        Assert.Equal(0, (await Poller.PollAsync(source, CancellationToken.None)).Accepted);
        var live = Assert.Single(await services.Acceptances.ListWaitingAsync(Guid.Empty, 10, CancellationToken.None));
        var item = Assert.Single(await services.Reviews.ScanAsync(CancellationToken.None));
        Assert.Equal(("Ferry sails", ArticleStatus.Published), (live.Article!.Headline, live.Article.Status));
        Assert.Equal(live.Article.Id, Assert.Single(item.Candidates!).Id);
    }

    [Theory]
    [InlineData(HttpStatusCode.MovedPermanently, "http://new.example/feed")]
    [InlineData(HttpStatusCode.PermanentRedirect, "http://new.example/feed")]
    [InlineData(HttpStatusCode.Found, Address)]
    public async Task A_feed_is_read_at_its_new_address_once_a_permanent_redirect_has_held_for_a_week(
        HttpStatusCode status,
        string address
    )
    {
        megabytes = 0;
        respond = request => request.RequestUri!.Host == "large.example" ? Redirect(status) : null;
        var source = await AddSourceAsync();
        await Poller.PollAsync(source, CancellationToken.None);
        time.Advance(TimeSpan.FromDays(6));
        await Poller.PollAsync(source, CancellationToken.None);
        Assert.Equal(Address, (await Sources.FindAsync(source.Id, CancellationToken.None))!.Address);
        time.Advance(TimeSpan.FromDays(1));
        await Poller.PollAsync(source, CancellationToken.None);
        Assert.Equal(address, (await Sources.FindAsync(source.Id, CancellationToken.None))!.Address);
        var notes = await Sources.ListNotesAsync(source.Id, CancellationToken.None);
        Assert.Equal(address != Address, notes.Any(note => note.Text.Contains(address, StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Validators_are_sent_only_to_the_address_that_gave_them_and_are_renewed()
    {
        megabytes = 0;
        var asked = new List<string>();
        respond = request =>
        {
            asked.Add($"{request.RequestUri!.Host} {request.Headers.IfNoneMatch}");
            if (request.RequestUri.Host == "large.example")
                return Redirect(HttpStatusCode.Found);
            var response = new HttpResponseMessage(
                request.Headers.IfNoneMatch.Count > 0 ? HttpStatusCode.NotModified : HttpStatusCode.OK
            );
            response.Content = new StringContent(
                "<rss><channel><item><title>x</title><description>y</description></item></channel></rss>"
            );
            response.Headers.TryAddWithoutValidation("ETag", $"\"{asked.Count}\"");
            return response;
        };
        var source = await AddSourceAsync();
        for (var poll = 0; poll < 3; poll++)
            await Poller.PollAsync(source, CancellationToken.None);
        Assert.Equal(
            [
                "large.example ",
                "new.example ",
                "large.example ",
                "new.example \"2\"",
                "large.example ",
                "new.example \"4\"",
            ],
            asked
        );
    }

    private static HttpResponseMessage Redirect(HttpStatusCode status) =>
        new(status) { Headers = { Location = new Uri("http://new.example/feed") } };

    private async Task<FeedSource> AddSourceAsync()
    {
        var source = new FeedSource
        {
            Policy = SourcePolicy.ReviewDoubtful,
            Id = "large",
            Name = "Large",
            Address = Address,
            Host = "large.example",
            State = new SourceState { NextPoll = DateTimeOffset.UnixEpoch },
        };
        await Sources.AddAsync(source, CancellationToken.None);
        return source;
    }

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        if (respond(request) is { } response)
            return Task.FromResult(response);
        var text =
            $"<rss version='2.0'><channel><title>x</title>{new string(' ', megabytes << 20)}<item><guid>1</guid><title>News</title><description>Text</description></item></channel></rss>";
        return Task.FromResult(
            new HttpResponseMessage(HttpStatusCode.OK) { Content = new ByteArrayContent(Encoding.UTF8.GetBytes(text)) }
        );
    }

    private sealed class BrokenOffContent(string start) : HttpContent
    {
        protected override Task<Stream> CreateContentReadStreamAsync() =>
            Task.FromResult<Stream>(new BrokenOffStream(Encoding.UTF8.GetBytes(start)));

        protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
            throw new NotSupportedException();

        protected override bool TryComputeLength(out long length)
        {
            length = 0;
            return false;
        }
    }

    private sealed class BrokenOffStream(byte[] content) : MemoryStream(content)
    {
        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        ) =>
            await base.ReadAsync(buffer, cancellationToken) is var count and > 0
                ? count
                : throw new HttpIOException(HttpRequestError.ResponseEnded);
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            services.Dispose();
            Directory.Delete(folder, recursive: true);
        }
        base.Dispose(disposing);
    }
}
