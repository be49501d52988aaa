using Broadsheet.Contracts;
using Broadsheet.Gateway.Hosts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Publication.Mirrors;
using Broadsheet.Site;
using Broadsheet.Site.Addresses;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;
using Xunit;

namespace Broadsheet.Tests.Unit.Publication;

/// <summary>The check whether a mirror reaches this site.</summary>
public sealed class MirrorCheckerTests
{
    private readonly SiteRecords records = new();

    [Fact]
    public void A_gateway_answers_a_mirror_challenge_for_the_requested_host()
    {
        var hosts = new SiteHosts(Options.Create(new SiteOptions()), records, new ConfigurationBuilder().Build());
        Assert.Null(hosts.ComputeProof("0123456789abcdef", "mirror.example"));
        Announce(
            hosts,
            new()
            {
                Mirrors = [],
                Secret = "s3cret",
                Revision = 1,
                ChangedAt = DateTimeOffset.UnixEpoch,
            }
        );
        Assert.Equal(
            MirrorChallenge.ComputeAnswer("s3cret", "0123456789abcdef", "mirror.example"),
            hosts.ComputeProof("0123456789abcdef", "Mirror.example:8080")
        );
        Assert.NotEqual(
            MirrorChallenge.ComputeAnswer("s3cret", "0123456789abcdef", "mirror.example"),
            hosts.ComputeProof("0123456789abcdef", "main.example")
        );
        Assert.NotEqual(
            MirrorChallenge.ComputeAnswer("s3cret", "fedcba9876543210", "mirror.example"),
            hosts.ComputeProof("0123456789abcdef", "mirror.example")
        );
    }

    [Fact]
    public void An_outdated_mirror_update_is_ignored_unless_it_comes_from_a_new_store()
    {
        var site = new SiteOptions { Mirrors = { "https://mirror.example" } };
        var hosts = new SiteHosts(Options.Create(site), records, new ConfigurationBuilder().Build());
        ApplyUpdate(on: false, revision: 5, "one");
        ApplyUpdate(on: true, revision: 4, "one");
        Assert.Equal(HostKind.Unknown, hosts.Table.GetKind("mirror.example"));
        ApplyUpdate(on: true, revision: 1, "two");
        Assert.Equal(HostKind.Mirror, hosts.Table.GetKind("mirror.example"));

        void ApplyUpdate(bool on, long revision, string secret) =>
            Announce(
                hosts,
                new()
                {
                    Mirrors =
                    [
                        new()
                        {
                            Host = "mirror.example",
                            On = on,
                            Reachable = false,
                        },
                    ],
                    Secret = secret,
                    Revision = revision,
                    ChangedAt = DateTimeOffset.UnixEpoch,
                }
            );
    }

    [Theory]
    [InlineData(0, 300)]
    [InlineData(1, 1)]
    [InlineData(2, 2)]
    [InlineData(5, 16)]
    [InlineData(16, 300)]
    public void A_failing_mirror_is_checked_at_growing_intervals(int failures, int seconds) =>
        Assert.Equal(TimeSpan.FromSeconds(seconds), MirrorChecker.GetPause(failures, TimeSpan.FromMinutes(5)));

    private void Announce(SiteHosts hosts, MirrorsChanged state) =>
        Assert.True(hosts.OnChangedAsync(records.ApplyMirrors(state), default).IsCompletedSuccessfully);
}
