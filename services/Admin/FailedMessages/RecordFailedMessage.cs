using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using MassTransit;

namespace Broadsheet.Admin.FailedMessages;

/// <summary>Stores the messages that the consumers of all services have given up.</summary>
[CatchUp(NotNeeded = "The consumer that gave up has its own catch-up.")]
internal sealed partial class RecordFailedMessage(IFailedMessageStore store, ILogger<RecordFailedMessage> logger)
    : IConsumer<MessageFailed>
{
    private const int IdLength = 16;
    private const int GroupIdLength = 8;
    private const string OwnFrame = "   at Broadsheet.";

    public async Task Consume(ConsumeContext<MessageFailed> context)
    {
        var message = CreateFailedMessage(context.Message);
        await store.AddAsync(message, context.CancellationToken);
        Log.Recorded(logger, message.Consumer, message.Event ?? "a message", message.ArticleId, message.Reason);
    }

    internal static FailedMessage CreateFailedMessage(MessageFailed failed)
    {
        var body = ParseObject(failed.Body);
        var article = body?["article"] as JsonObject;
        var receiptId =
            failed.Event == nameof(ArticleReceived) && Guid.TryParse(ReadText(body, "receiptId"), out var parsed)
                ? parsed
                : (Guid?)null;
        return new FailedMessage
        {
            // An acceptance identifies the event, because the article may have other pictures the next time.
            Id = Hash(IdLength, failed.Consumer, receiptId?.ToString() ?? failed.Body),
            GroupId = Hash(GroupIdLength, failed.Consumer, failed.Exception, FindOwnFrame(failed.Details)),
            Consumer = failed.Consumer,
            Event = failed.Event,
            ReceiptId = receiptId,
            ArticleId = ReadText(article, "id") ?? ReadText(body, "articleId"),
            Headline = ReadText(article, "headline"),
            Exception = failed.Exception,
            Reason = failed.Reason,
            Outage = failed.Outage,
            FirstFailed = failed.FailedAt,
            LastFailed = failed.FailedAt,
            Content = new FailedMessageContent(failed.Body, failed.Details),
        };
    }

    // The first line of the stack trace with code of the site, without the line number.
    private static string FindOwnFrame(string? details) =>
        details
            ?.Split('\n')
            .FirstOrDefault(line => line.StartsWith(OwnFrame, StringComparison.Ordinal))
            ?.Split(" in ")[0]
            .Trim()
        ?? "";

    private static JsonObject? ParseObject(string body)
    {
        try
        {
            return JsonNode.Parse(body) as JsonObject;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static string? ReadText(JsonObject? json, string member) =>
        json?[member] is JsonValue value && value.TryGetValue(out string? text) ? text : null;

    private static string Hash(int length, params ReadOnlySpan<string> parts) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', parts!))))[..length];

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Error,
            Message = "{Consumer} could not handle {Event} of article {ArticleId} ({Reason}); see /ops/failed"
        )]
        public static partial void Recorded(
            ILogger logger,
            string consumer,
            string @event,
            string? articleId,
            string reason
        );
    }
}
