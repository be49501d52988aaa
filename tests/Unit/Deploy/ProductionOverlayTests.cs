using k8s.Models;
using Xunit;

namespace Broadsheet.Tests.Unit.Deploy;

/// <summary>
/// The overlay <c>production</c> renders as <c>docs/deployment/kubernetes.md</c> says, also below a user's own.
/// </summary>
[Trait("level", "all")]
public sealed class ProductionOverlayTests
{
    [Theory]
    [InlineData("production", 0)]
    [InlineData("production", 2)]
    [InlineData("example", 0)]
    [InlineData("example", 2)]
    [InlineData("example", 10)]
    public void Ingresses_and_certificates_have_the_names_in_the_settings(string overlay, int mirrors)
    {
        string[] hosts = ["bell.test", .. Enumerable.Range(0, mirrors).Select(number => $"m{number}.bell.test")];
        var lines = hosts.Skip(1).Select((host, number) => $"Site__Mirrors__{number}=https://{host}\n");
        var yaml = KustomizeOverlay.RenderEdited(
            overlay,
            ("settings.env", text => text.Replace("news.example", hosts[0]) + string.Concat(lines))
        );
        Assert.Empty(ManifestRules.Check(yaml));
        var objects = KustomizeOverlay.Parse(yaml);
        var ingresses = objects.OfType<V1Ingress>().ToList();
        var urls = objects
            .OfType<V1ConfigMap>()
            .SelectMany(map => map.Data)
            .Where(setting => setting.Key.StartsWith("Site__") && setting.Value != "");
        Assert.Equal(hosts, urls.Select(setting => new Uri(setting.Value).Host));
        Assert.Equal(hosts, ingresses.Select(ingress => ingress.Spec.Rules.Single().Host));
        Assert.Equal(hosts, ingresses.Select(ingress => ingress.Spec.Tls.Single().Hosts.Single()));
        Assert.Distinct(ingresses.Select(ingress => ingress.Spec.Tls.Single().SecretName));
        Assert.All(ingresses, ingress =>
        {
            Assert.Equal(overlay == "example" ? "traefik" : null, ingress.Spec.IngressClassName);
            Assert.Subset(ingress.Annotations().ToHashSet(), ingresses[0].Annotations().ToHashSet());
            Assert.Equal("letsencrypt", ingress.GetAnnotation("cert-manager.io/cluster-issuer"));
        });
    }

    [Fact]
    public void An_empty_mirror_gets_no_Ingress()
    {
        var yaml = KustomizeOverlay.RenderEdited(
            "production",
            ("settings.env", text => text + "Site__Mirrors__0=\nSite__Mirrors__1=https://mirror.test/\n")
        );
        Assert.Equal(
            ["news.example", "mirror.test"],
            KustomizeOverlay.Parse(yaml).OfType<V1Ingress>().Select(ingress => ingress.Spec.Rules.Single().Host)
        );
    }

    [Fact]
    public void The_image_of_an_own_overlay_reaches_every_service_and_the_backup()
    {
        var yaml = KustomizeOverlay.RenderEdited(
            "example",
            ("kustomization.yaml", text =>
                text.Replace("registry.example", "bell.test").Replace("newTag: ", "newTag: v")
            )
        );
        var pods = NetworkPeer.ListPods(KustomizeOverlay.Parse(yaml)).Where(pod => pod.Pod is not null).ToList();
        Assert.Equal(9, pods.Count);
        Assert.All(pods, pod =>
            Assert.Matches("^bell.test/broadsheet(-transcoder)?:v", pod.Pod!.Containers.Single().Image)
        );
    }

    [Theory]
    [InlineData("managed-mongodb", "managed-mongodb", "rabbitmq-default-user")]
    [InlineData("managed-rabbitmq", "mongodb-admin-broadsheet", "managed-rabbitmq")]
    [InlineData("managed-mongodb managed-rabbitmq", "managed-mongodb", "managed-rabbitmq")]
    public void A_managed_server_replaces_its_operator(string components, string database, string broker)
    {
        var yaml = KustomizeOverlay.Render("production", components);
        Assert.Empty(ManifestRules.Check(yaml));
        var objects = KustomizeOverlay.Parse(yaml);
        IEnumerable<string> ListSecrets(string setting) =>
            NetworkPeer
                .ListPods(objects)
                .SelectMany(pod => pod.Pod?.Volumes ?? [])
                .Where(volume => volume.Secret?.Items?.Any(item => item.Path == setting) == true)
                .Select(volume => volume.Secret.SecretName);
        Assert.Equal(Enumerable.Repeat(database, 5), ListSecrets("ConnectionStrings__MongoDB"));
        Assert.Equal(Enumerable.Repeat(broker, 8), ListSecrets("ConnectionStrings__RabbitMQ"));
        Assert.Equal(
            broker,
            objects.OfType<CustomResources.TriggerAuthentication>().Single().Spec!.SecretTargetRef[0].Name
        );
        Assert.Equal(database != "managed-mongodb", objects.OfType<CustomResources.MongoDbCommunity>().Any());
        Assert.Equal(broker != "managed-rabbitmq", objects.OfType<CustomResources.RabbitmqCluster>().Any());
    }

    [Theory]
    [InlineData("opensearch media-s3")]
    [InlineData("tls opensearch media-s3")]
    public void With_OpenSearch_and_S3_Search_has_no_volume_and_each_secret_reaches_one_service(string components)
    {
        var yaml = KustomizeOverlay.Render("production", components);
        Assert.Empty(ManifestRules.Check(yaml));
        var objects = KustomizeOverlay.Parse(yaml);
        Assert.Null(objects.OfType<V1StatefulSet>().Single().Spec.VolumeClaimTemplates);
        IEnumerable<string> ListPods(string setting) =>
            NetworkPeer
                .ListPods(objects)
                .Where(pod =>
                    pod.Pod?.Volumes?.Any(volume => volume.Secret?.Items?.Any(item => item.Path == setting) == true)
                    == true
                )
                .Select(pod => pod.Name);
        Assert.Equal(["search"], ListPods("ConnectionStrings__OpenSearch"));
        Assert.Equal(["storage"], ListPods("ConnectionStrings__S3"));
    }

    // The operator ends its URL in the user's database, and the services' databases are named after that.
    [Fact]
    public void The_database_user_stays_in_admin_where_existing_sites_have_their_data()
    {
        var objects = KustomizeOverlay.Parse(KustomizeOverlay.Render("production"));
        var user = objects.OfType<CustomResources.MongoDbCommunity>().Single().Spec!.Users.Single();
        Assert.Equal(("admin", "mongodb-admin-broadsheet"), (user.Db, user.ConnectionStringSecretName));
    }

    [Fact]
    public void A_backup_to_S3_needs_no_volume_and_takes_its_target_from_the_secret()
    {
        var yaml = KustomizeOverlay.Render("production", "backup-s3");
        // The AWS_ settings are variables by convention.
        Assert.Equal(["secret-in-environment: CronJob/backup: backup-s3"], ManifestRules.Check(yaml));
        var objects = KustomizeOverlay.Parse(yaml);
        Assert.Empty(objects.OfType<V1PersistentVolumeClaim>());
        var job = objects.OfType<V1CronJob>().Single().Spec.JobTemplate.Spec.Template.Spec.Containers.Single();
        Assert.Contains("$(BACKUP_TARGET)", job.Args);
        Assert.DoesNotContain(job.Env, variable => variable.Name == "BACKUP_TARGET");
    }

    [Fact]
    public void With_encryption_and_monitoring_the_site_obeys_all_rules_and_has_the_settings_of_both()
    {
        var yaml = KustomizeOverlay.Render("production", "backup tls ../observability");
        var objects = KustomizeOverlay.Parse(yaml);
        // Each monitoring tool is one process, which needs no name of its own. The collector has no health URL.
        var accepted = objects
            .OfType<V1StatefulSet>()
            .Where(set => set.GetLabel("app.kubernetes.io/component") == "observability")
            .SelectMany(set =>
                new[]
                {
                    $"no-anti-affinity: StatefulSet/{set.Name()}",
                    $"statefulset-service: StatefulSet/{set.Name()}",
                }
            )
            .Append("readiness: StatefulSet/collector")
            // These services only list the pods for Prometheus, and forward to no port.
            .Concat(
                objects
                    .OfType<V1Service>()
                    .Where(service => service.Name().StartsWith("metrics-"))
                    .Select(service => $"dangling-service: Service/{service.Name()}")
            );
        Assert.Equal(
            accepted.Order(),
            ManifestRules.Check(yaml).Select(line => line[..line.LastIndexOf(": ")]).Order()
        );
        var settings = objects.OfType<V1ConfigMap>().Single(map => map.Name().StartsWith("settings-")).Data;
        Assert.Equal("https://storage:8080", settings["Services__Storage"]);
        Assert.Equal("http://collector:4317", settings["OTEL_EXPORTER_OTLP_ENDPOINT"]);
        Assert.Equal("https://news.example", settings["Site__Address"]);
    }
}
