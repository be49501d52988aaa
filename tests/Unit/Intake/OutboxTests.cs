using System.Collections.Concurrent;
using Broadsheet.Admin.FailedMessages;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Ingestion;
using Broadsheet.Ingestion.Intake.Acceptances;
using MassTransit;
using MassTransit.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

/// <summary>More articles at once than fit into the queue, and articles without an answer.</summary>
public sealed class OutboxTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public async Task Articles_beyond_the_queue_limit_are_sent_once_when_the_queue_is_empty()
    {
        const int Count = 5_000;
        var storage = new FakeStorage();
        await using var services = await StartBusAsync(storage);
        using var file = new IngestionDatabase(Path.Combine(folder, "ingestion.db"));
        using var outbox = storage.Outbox = CreateOutbox(services, file, new FrozenClock());

        await outbox.AcceptAsync(
            [.. Enumerable.Range(0, Count).Select(number => new PendingArticle(CreateArticle(number), "x"))],
            CancellationToken.None
        );
        await outbox.StartAsync(CancellationToken.None);
        await storage.WaitForArticlesAsync(Count).WaitAsync(TimeSpan.FromMinutes(1));
        await outbox.StopAsync(CancellationToken.None);

        Assert.Equal(Count, storage.DeliveryCounts.Count);
        Assert.All(storage.DeliveryCounts, one => Assert.Equal(1, one.Value));
    }

    [Fact]
    public async Task An_article_with_a_failed_message_is_not_sent_again_while_others_without_an_answer_are()
    {
        var time = new FakeTimeProvider();
        var storage = new FakeStorage { IsAnswering = false };
        await using var services = await StartBusAsync(storage);
        using var file = new IngestionDatabase(Path.Combine(folder, "ingestion.db"));
        using var outbox = storage.Outbox = CreateOutbox(services, file, time);
        var (failed, unanswered) = (CreateArticle(1), CreateArticle(2));
        await outbox.AcceptAsync(
            [new PendingArticle(failed, "x"), new PendingArticle(unanswered, "x")],
            CancellationToken.None
        );
        await outbox.StartAsync(CancellationToken.None);
        await storage.WaitForArticlesAsync(2);
        var waiting = await new SqliteAcceptanceStore(file.Sqlite).ListWaitingAsync(
            Guid.Empty,
            2,
            CancellationToken.None
        );
        await new SqliteFailedMessageStore(file.Sqlite).AddAsync(
            new FailedMessage
            {
                Id = "message",
                GroupId = "group",
                Consumer = "store-article",
                Exception = "System.FormatException",
                Reason = "This version cannot be stored.",
                ReceiptId = waiting.Single(acceptance => acceptance.ArticleId == failed.Id).Id,
                FirstFailed = time.GetUtcNow(),
                LastFailed = time.GetUtcNow(),
            },
            CancellationToken.None
        );

        await TestWait.UntilAsync(() =>
        {
            time.Advance(TimeSpan.FromSeconds(5));
            return storage.DeliveryCounts[unanswered.Id] >= 4;
        });
        await outbox.StopAsync(CancellationToken.None);
        Assert.Equal(1, storage.DeliveryCounts[failed.Id]);
    }

    private static async Task<ServiceProvider> StartBusAsync(FakeStorage storage)
    {
        var services = new ServiceCollection()
            .AddLogging()
            .AddSingleton<BusConnectionMonitor>()
            .AddReceiveEndpointObserver<BusConnectionMonitor>(services =>
                services.GetRequiredService<BusConnectionMonitor>()
            )
            .AddMassTransitTestHarness(TextWriter.Null, bus => bus.AddConsumer<FakeStorage>())
            .AddSingleton(storage)
            .BuildServiceProvider(true);
        await services.GetRequiredService<ITestHarness>().Start();
        return services;
    }

    private static Outbox CreateOutbox(ServiceProvider services, IngestionDatabase file, TimeProvider time) =>
        new(
            new SqliteAcceptanceStore(file.Sqlite),
            new SqliteFailedMessageStore(file.Sqlite),
            null!,
            null!,
            services.GetRequiredService<ITestHarness>().Bus,
            services.GetRequiredService<BusConnectionMonitor>(),
            time,
            NullLogger<Outbox>.Instance
        );

    private static Article CreateArticle(int number) =>
        new()
        {
            Id = $"article{number:D9}",
            Headline = $"Article {number}",
            Body = "<p>x</p>",
            Section = ["News"],
            Language = "en",
            FirstPublished = DateTimeOffset.UnixEpoch,
            Updated = DateTimeOffset.UnixEpoch,
            Source = new Source { Id = "a", Name = "A" },
        };

    /// <summary>A clock that stands still, so that the sweep finds no overdue article. Its timers run.</summary>
    private sealed class FrozenClock : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => new(2026, 5, 3, 8, 0, 0, TimeSpan.Zero);
    }

    private sealed class FakeStorage : IConsumer<ArticleReceived>, IConsumer<EventBatch<ArticleReceived>>
    {
        public Outbox Outbox { get; set; } = null!;

        /// <summary>Whether it confirms what it gets.</summary>
        public bool IsAnswering { get; init; } = true;

        public ConcurrentDictionary<string, int> DeliveryCounts { get; } = new();

        public Task Consume(ConsumeContext<ArticleReceived> context) => RecordDeliveryAsync([context.Message]);

        public Task Consume(ConsumeContext<EventBatch<ArticleReceived>> context) =>
            RecordDeliveryAsync(context.Message.Events);

        public Task WaitForArticlesAsync(int count) => TestWait.UntilAsync(() => DeliveryCounts.Count >= count);

        private Task RecordDeliveryAsync(IReadOnlyList<ArticleReceived> received)
        {
            foreach (var one in received)
                DeliveryCounts.AddOrUpdate(one.Article.Id, 1, (_, times) => times + 1);
            if (IsAnswering)
                Outbox.MarkAnswered(received.Select(one => one.ReceiptId));
            return Task.CompletedTask;
        }
    }
}
