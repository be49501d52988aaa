using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Gateway.Hosts;
using Broadsheet.Hosting.Messaging;
using MassTransit;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway;

/// <summary>A gateway beside an Ingestion of release 0.6, which has no site record of its mirrors.</summary>
public sealed class MirrorUpgradeTests : GatewayFixture
{
    private const string Host = "mirror.example";

    [Fact]
    public async Task A_gateway_follows_the_route_and_the_event_of_an_earlier_Ingestion_and_then_the_record()
    {
        var bus = Services.GetRequiredService<IBus>();
        await WaitForAsync(HostKind.Mirror);

        await bus.Publish(CreateState(on: false, revision: 2));
        await WaitForAsync(HostKind.Unknown);

        var record = new SiteRecord
        {
            Kind = SiteRecordKinds.Mirrors,
            Key = MirrorsChanged.Key,
            Stamp = 1,
            Json = JsonSerializer.Serialize(CreateState(on: true, revision: 3), ExtensibleRecord.StoredJson),
        };
        await bus.Publish(new SiteRecordsChanged { Records = [record], ChangedAt = default });
        await WaitForAsync(HostKind.Mirror);

        // An earlier process may still run beside the new one, and a poll repeats the record.
        await bus.Publish(CreateState(on: false, revision: 4));
        await WaitForAsync(HostKind.Unknown);
        Assert.Empty(Services.GetRequiredService<SiteRecords>().Apply([record]));
    }

    protected override void Configure(WebApplicationBuilder builder)
    {
        builder.Configuration["Site:Address"] = "https://news.example";
        builder.Configuration["Site:Mirrors:0"] = "http://" + Host;
    }

    protected override void MapServices(IEndpointRouteBuilder routes)
    {
        routes.MapGet("/site-records", () => new
            {
                Records = Array.Empty<int>(),
                Next = 1,
                HasMore = false,
            });
        routes.MapGet("/api/inner/mirrors", () => CreateState(on: true, revision: 1)).WithOrder(-1);
        base.MapServices(routes);
    }

    private static MirrorsChanged CreateState(bool on, long revision) =>
        new()
        {
            Mirrors =
            [
                new()
                {
                    Host = Host,
                    On = on,
                    Reachable = true,
                },
            ],
            Secret = "secret",
            Revision = revision,
            ChangedAt = DateTimeOffset.UnixEpoch,
        };

    private Task WaitForAsync(HostKind kind) =>
        TestWait.UntilAsync(() =>
            Task.FromResult(Services.GetRequiredService<SiteHosts>().Table.GetKind(Host) == kind)
        );
}
