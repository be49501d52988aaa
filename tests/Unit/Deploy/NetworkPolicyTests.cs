using k8s.Models;
using Xunit;

namespace Broadsheet.Tests.Unit.Deploy;

/// <summary>
/// The NetworkPolicies allow the calls of the programs' registered clients, and no others. Nothing here opens a
/// connection.
/// </summary>
[Trait("level", "all")]
public sealed class NetworkPolicyTests
{
    private const string Internet = "203.0.113.1";

    [Theory]
    [InlineData("single", "")]
    [InlineData("single", "backup")]
    [InlineData("production", "")]
    [InlineData("example", "")]
    [InlineData("production", "managed-mongodb")]
    [InlineData("production", "managed-rabbitmq")]
    [InlineData("production", "managed-mongodb managed-rabbitmq backup-s3")]
    [InlineData("single", "opensearch media-s3")]
    [InlineData("production", "backup tls ../observability")]
    public void Each_service_reaches_exactly_the_pods_that_it_calls(string overlay, string components)
    {
        var site = new SiteNetwork(overlay, components);
        Assert.Empty(site.ListBlockedCalls());
        var possible =
            from caller in site.Calls.Select(call => call.From).Distinct()
            from callee in site.Calls.Where(call => call.To.Address is null && call.To != caller)
            select callee with
            {
                From = caller,
            };
        Assert.Empty(
            possible.Where(call => call.IsAllowedBy(site.Policies)).Except(site.Calls).Select(call => call.ToString())
        );
    }

    [Theory]
    [InlineData("single", "backup")]
    [InlineData("example", "")]
    public void Removing_any_rule_between_the_pods_blocks_a_call(string overlay, string components)
    {
        var site = new SiteNetwork(overlay, components);
        var removed = 0;
        foreach (var policy in site.Policies)
        {
            // Operators, not our programs, make the calls between the nodes of a broker or database.
            bool IsForSitePod(V1NetworkPolicyPeer peer) =>
                peer is { PodSelector: not null, NamespaceSelector: null }
                && peer.PodSelector.MatchLabels?.Values.Contains(policy.Name()) != true;
            RemoveEach(policy.Spec.Egress, rule => rule.To?.Any(IsForSitePod) == true);
            RemoveEach(policy.Spec.Ingress, rule => rule.FromProperty?.Any(IsForSitePod) ?? policy.Name() == "gateway");
            var selectors = (policy.Spec.Egress ?? [])
                .SelectMany(rule => rule.To ?? [])
                .Concat((policy.Spec.Ingress ?? []).SelectMany(rule => rule.FromProperty ?? []))
                .Select(peer => peer.PodSelector)
                .Append(policy.Spec.PodSelector);
            foreach (var names in selectors.SelectMany(selector => selector?.MatchExpressions ?? []).ToList())
                RemoveEach(names.Values, name => name != policy.Name());

            void RemoveEach<T>(IList<T>? items, Func<T, bool> isNeeded)
            {
                foreach (var (index, item) in (items ?? []).Index().Where(entry => isNeeded(entry.Item)).ToList())
                {
                    items!.RemoveAt(index);
                    Assert.True(site.ListBlockedCalls() is not [], $"{policy.Name()}: no call needs {item} {index}.");
                    items.Insert(index, item);
                    removed++;
                }
            }
        }
        Assert.Empty(site.ListBlockedCalls());
        Assert.True(removed > site.Calls.Count, $"Only {removed} rules were removed for {site.Calls.Count} calls.");
    }

    [Fact]
    public void Only_the_services_that_need_the_internet_reach_it_and_none_reaches_a_private_network()
    {
        var site = new SiteNetwork("single", "backup");
        IEnumerable<string> ListCallers(string address) =>
            site
                .Pods.Values.Where(pod =>
                    new NetworkCall(pod, NetworkPeer.FromAddress(address), 443).IsAllowedBy(site.Policies)
                )
                .Select(pod => pod.Name)
                .Order();
        // Push services; CDN purges; sources and webhooks; OpenID Connect.
        Assert.Equal(["audience", "gateway", "ingestion", "newsroom"], ListCallers(Internet));
        Assert.Equal(["audience", "gateway", "ingestion", "newsroom"], ListCallers("2001:db8::1"));
        Assert.Empty(ListCallers("10.1.2.3"));
    }

    [Theory]
    [InlineData(9200, "search")]
    [InlineData(8333, "storage")]
    public void Only_its_own_service_reaches_OpenSearch_or_the_bucket(int port, string service)
    {
        var site = new SiteNetwork("production", "opensearch media-s3");
        var callers = site.Pods.Values.Where(pod =>
            pod.Labels.ContainsKey("app.kubernetes.io/part-of")
            && new NetworkCall(pod, NetworkPeer.FromAddress("10.1.2.3"), port).IsAllowedBy(site.Policies)
        );
        Assert.Equal([service], callers.Select(pod => pod.Name));
    }

    [Fact]
    public void The_policies_allow_the_calls_from_and_to_the_cluster_s_other_programs()
    {
        var site = new SiteNetwork("production", "backup-s3 ../observability");
        var (pods, traefik) = (site.Pods, NetworkPeer.FromLabel("traefik", "traefik"));
        var solver = NetworkPeer.FromLabel(NetworkPeer.SiteNamespace, "true", "acme.cert-manager.io/http01-solver");
        var dns = NetworkPeer.FromLabel("kube-system", "kube-dns", "k8s-app");
        var services = pods.Values.Where(pod => pod.Labels.ContainsKey("app.kubernetes.io/part-of")).ToList();
        Assert.NotEmpty(services);
        NetworkCall[] calls =
        [
            new(traefik, pods["gateway"], 8080),
            new(traefik, solver, 8089),
            new(pods["ingestion"], traefik, 8443),
            new(NetworkPeer.FromLabel("rabbitmq-system", "operator"), pods["rabbitmq"], 15672),
            new(NetworkPeer.FromLabel("keda", "operator"), pods["rabbitmq"], 5672),
            new(pods["rabbitmq"], pods["rabbitmq"], 25672),
            new(pods["mongodb"], pods["mongodb"], 27017),
            new(pods["backup"], NetworkPeer.FromAddress(Internet), 443),
            .. pods.Values.Select(pod => new NetworkCall(pod, dns, 53, "UDP")),
            .. services.Select(pod => new NetworkCall(pods["prometheus"], pod, 9464)),
            .. services.Select(pod => new NetworkCall(pod, pods["collector"], 4317)),
        ];
        Assert.Empty(calls.Where(call => !call.IsAllowedBy(site.Policies)).Select(call => call.ToString()));
    }
}
