using System.Text.RegularExpressions;
using k8s.Models;
using Xunit;

namespace Broadsheet.Tests.Unit.Deploy;

/// <summary>A service is one folder of <c>deploy/kubernetes/base</c> and one line that names it.</summary>
[Trait("level", "all")]
public sealed class ServiceComponentTests
{
    [Theory]
    [InlineData("single", "", "broadsheet")]
    [InlineData("production", "", "mongodb-admin-broadsheet")]
    [InlineData("production", "../managed-mongodb", "managed-mongodb")]
    public void An_added_component_is_deployed_with_the_secret_of_the_database(
        string overlay,
        string components,
        string secret
    )
    {
        var yaml = RenderWithWeather(overlay, components);
        Assert.DoesNotContain(ManifestRules.Check(yaml), finding => finding.Contains("weather"));
        var objects = KustomizeOverlay.Parse(yaml);
        var pod = objects.OfType<V1Deployment>().Single(item => item.Name() == "weather").Spec.Template.Spec;
        Assert.StartsWith("broadsheet:", pod.Containers.Single().Image);
        Assert.Equal(secret, pod.Volumes.Single(volume => volume.Name == "database").Secret.SecretName);
        Assert.Single(objects.OfType<V1Service>(), service => service.Name() == "weather");
    }

    [Theory]
    [InlineData("single")]
    [InlineData("production")]
    public void An_added_component_gets_the_connections_that_every_service_needs(string overlay)
    {
        var objects = KustomizeOverlay.Parse(RenderWithWeather(overlay, "../../observability"));
        var pods = NetworkPeer.ListPods(objects).ToDictionary(pod => pod.Name);
        bool IsAllowed(string from, string to, int port) =>
            new NetworkCall(pods[from], pods[to], port).IsAllowedBy(objects.OfType<V1NetworkPolicy>());
        Assert.Equal(["gateway", "ingestion"], pods.Keys.Where(from => IsAllowed(from, "weather", 8080)).Order());
        Assert.Equal(["ingestion"], pods.Keys.Where(to => IsAllowed("weather", to, 8080)));
        Assert.True(IsAllowed("weather", "rabbitmq", 5672));
        Assert.True(IsAllowed("weather", "mongodb", 27017));
        Assert.True(IsAllowed("weather", "collector", 4317));
        Assert.True(IsAllowed("prometheus", "weather", 9464));
    }

    [Fact]
    public void Prometheus_has_a_scrape_target_for_every_service_and_for_an_added_one()
    {
        var objects = KustomizeOverlay.Parse(RenderWithWeather("production", "../../observability"));
        var pods = NetworkPeer.ListPods(objects).ToDictionary(pod => pod.Name);
        var prometheus = pods["prometheus"].Pod!;
        IDictionary<string, string> ListFiles(string folder)
        {
            var mount = prometheus.Containers.Single().VolumeMounts.Single(mount => mount.MountPath == folder);
            var map = prometheus.Volumes.Single(volume => volume.Name == mount.Name).ConfigMap;
            return objects.OfType<V1ConfigMap>().Single(item => item.Name() == map.Name).Data;
        }
        Assert.Contains(
            "scrape_config_files: [/etc/scrape-targets/*.yaml]",
            ListFiles("/etc/prometheus")["prometheus.yaml"]
        );
        var services = pods.Values.Where(pod => pod.Labels.ContainsKey("app.kubernetes.io/part-of")).ToList();
        Assert.Contains(pods["weather"], services);
        Assert.All(services, pod =>
        {
            var target = ListFiles("/etc/scrape-targets")[$"{pod.Name}.yaml"];
            Assert.Contains($"names: [metrics-{pod.Name}]", target);
            Assert.Contains($"target_label: service, replacement: {pod.Name} ", target);
            var selector = objects
                .OfType<V1Service>()
                .Single(item => item.Name() == $"metrics-{pod.Name}")
                .Spec.Selector;
            Assert.Equal(
                [pod],
                pods.Values.Where(other => ManifestRules.Matches(new() { MatchLabels = selector }, other.Labels))
            );
        });
    }

    [Fact]
    public void A_site_without_monitoring_gets_no_scrape_targets() =>
        Assert.DoesNotMatch("metrics-|scrape-targets|local-config", KustomizeOverlay.Render("production"));

    [Fact]
    public void With_encryption_an_added_component_has_the_certificate_and_is_named_in_it()
    {
        var objects = KustomizeOverlay.Parse(RenderWithWeather("production", "../tls"));
        var pod = NetworkPeer.ListPods(objects).Single(pod => pod.Name == "weather").Pod!;
        Assert.Contains(pod.Volumes, volume => volume.Name == "certificate");
        Assert.Contains("weather", ListCertifiedNames(objects));
    }

    // Kustomize cannot derive a setting from a list, so tls/settings.env names each service.
    [Fact]
    public void With_encryption_every_service_in_the_certificate_is_called_by_HTTPS()
    {
        var objects = KustomizeOverlay.Parse(KustomizeOverlay.Render("production", "tls"));
        var settings = objects.OfType<V1ConfigMap>().Single(map => map.Name().StartsWith("settings-")).Data;
        Assert.Equal(
            ListCertifiedNames(objects).Select(name => $"https://{name}:8080").Order(),
            settings.Where(setting => setting.Key.StartsWith("Services__")).Select(setting => setting.Value).Order()
        );
    }

    private static IEnumerable<string> ListCertifiedNames(List<object> objects) =>
        objects.OfType<CustomResources.Certificate>().Single(item => item.Name() == "services").Spec!.DnsNames;

    // Follows "Add a service" in services/README.md.
    private static string RenderWithWeather(string overlay, string components) =>
        KustomizeOverlay.RenderCopy("own", manifests =>
        {
            var folder = Directory.CreateDirectory(Path.Combine(manifests, "base", "weather")).FullName;
            foreach (var file in Directory.EnumerateFiles(Path.Combine(manifests, "base", "storage")))
                File.WriteAllText(
                    Path.Combine(folder, Path.GetFileName(file)),
                    Regex
                        .Replace(File.ReadAllText(file), @"(?<!ephemeral-)storage", "weather")
                        .Replace("rendering, search, ", "")
                );
            var list = Path.Combine(manifests, "base", "kustomization.yaml");
            File.WriteAllText(list, File.ReadAllText(list).Replace("components:\n", "components:\n  - weather\n"));
            File.WriteAllText(
                Path.Combine(Directory.CreateDirectory(Path.Combine(manifests, "own")).FullName, "kustomization.yaml"),
                $"namespace: broadsheet\nresources: [../{overlay}]\ncomponents: [{components}]\n"
            );
        });
}
