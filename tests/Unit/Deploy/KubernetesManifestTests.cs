using System.Text.RegularExpressions;
using System.Xml.Linq;
using Broadsheet.Tests.Unit.Rules;
using Xunit;

namespace Broadsheet.Tests.Unit.Deploy;

/// <summary>
/// The manifests in <c>deploy/kubernetes</c> obey <see cref="ManifestRules"/>, and the rules find mistakes.
/// </summary>
[Trait("level", "all")]
public sealed class KubernetesManifestTests
{
    // Accepted findings, each with the reason.
    private static readonly Dictionary<string, string> Exceptions = new()
    {
        ["same-probes: StatefulSet/rabbitmq"] = "a port is all that can be asked without starting a virtual machine",
        ["same-probes: StatefulSet/mongodb"] = "a port is all that can be asked without starting a virtual machine",
        ["no-anti-affinity: StatefulSet/rabbitmq"] = "it is one process",
        ["no-anti-affinity: StatefulSet/mongodb"] = "it is one process",
    };

    private static readonly Lazy<string> Single = new(() => KustomizeOverlay.Render("single"));
    private static readonly Lazy<string> Production = new(() => KustomizeOverlay.Render("production"));

    [Fact]
    public void The_overlay_for_one_machine_obeys_all_rules_but_the_named_exceptions() =>
        Assert.Equal(
            Exceptions.Keys.Order(),
            ManifestRules.Check(Single.Value).Select(finding => finding[..finding.LastIndexOf(": ")]).Order()
        );

    [Fact]
    public void The_production_overlay_obeys_all_rules() => Assert.Empty(ManifestRules.Check(Production.Value));

    [Fact]
    public void The_production_overlay_with_encryption_between_services_obeys_all_rules() =>
        Assert.Empty(ManifestRules.Check(KustomizeOverlay.Render("production", "tls")));

    [Theory]
    [InlineData("schema", "Deployment", "gateway", "readinessProbe:", "readynessProbe:")]
    [InlineData("schema", "ScaledObject", "storage", "maxReplicaCount:", "maxReplicas:")]
    [InlineData(
        "selector",
        "Deployment",
        "storage",
        "matchLabels:\n      app.kubernetes.io/name: storage",
        "matchLabels:\n      app.kubernetes.io/name: store"
    )]
    [InlineData("resources", "Deployment", "rendering", "memory: 768Mi", "hugepages-2Mi: 0")]
    [InlineData("latest-tag", "Deployment", "ingestion", "broadsheet:0.7.0", "broadsheet:latest")]
    [InlineData("latest-tag", "Deployment", "ingestion", "broadsheet:0.7.0", "broadsheet")]
    [InlineData(
        "no-budget",
        "PodDisruptionBudget",
        "search",
        "app.kubernetes.io/name: search",
        "app.kubernetes.io/name: gateway"
    )]
    [InlineData(
        "unhealthy-pod-eviction",
        "PodDisruptionBudget",
        "gateway",
        "  unhealthyPodEvictionPolicy: AlwaysAllow\n",
        ""
    )]
    [InlineData(
        "secret-in-environment",
        "Deployment",
        "storage",
        "        envFrom:\n",
        "        env: [{ name: Services__Token, value: abc }]\n        envFrom:\n"
    )]
    [InlineData(
        "secret-in-environment",
        "Deployment",
        "storage",
        "        - configMapRef:\n",
        "        - secretRef: { name: broadsheet }\n        - configMapRef:\n"
    )]
    [InlineData("same-probes", "Deployment", "gateway", "/health/live", "/health/ready")]
    [InlineData("seccomp", "Deployment", "gateway", "        seccompProfile:\n          type: RuntimeDefault\n", "")]
    [InlineData(
        "replicas-beside-scaler",
        "Deployment",
        "rendering",
        "spec:\n  revisionHistoryLimit",
        "spec:\n  replicas: 2\n  revisionHistoryLimit"
    )]
    [InlineData(
        "replicas-beside-scaler",
        "Deployment",
        "storage",
        "spec:\n  revisionHistoryLimit",
        "spec:\n  replicas: 2\n  revisionHistoryLimit"
    )]
    [InlineData(
        "dangling-service",
        "Service",
        "rendering",
        "selector:\n    app.kubernetes.io/name: rendering",
        "selector:\n    app.kubernetes.io/name: renderer"
    )]
    [InlineData("dangling-policy", "NetworkPolicy", "storage", "- gateway", "- gateways")]
    [InlineData(
        "read-only-root",
        "StatefulSet",
        "search",
        "readOnlyRootFilesystem: true",
        "readOnlyRootFilesystem: false"
    )]
    [InlineData("dangling-ingress", "Ingress", "gateway", "name: http", "name: https")]
    public void A_planted_mistake_is_found(string rule, string kind, string name, string text, string mistake)
    {
        var documents = Regex.Split(Production.Value, "(?<=^---\n)", RegexOptions.Multiline);
        var index = Array.FindIndex(documents, document =>
            Regex.IsMatch(document, $"^kind: {kind}$", RegexOptions.Multiline)
            && Regex.IsMatch(document, $"^  name: {name}$", RegexOptions.Multiline)
        );
        Assert.Contains(text, documents[index]);
        documents[index] = documents[index].Replace(text, mistake);
        Assert.Contains(ManifestRules.Check(string.Concat(documents)), finding => finding.StartsWith(rule + ":"));
    }

    [Fact]
    public void The_version_is_the_same_in_the_build_the_image_and_the_manifests()
    {
        var root = ProjectReferenceTests.RepositoryRoot;
        var version = XDocument
            .Load(Path.Combine(root, "Directory.Build.props"))
            .Descendants("VersionPrefix")
            .Single()
            .Value;
        Assert.Equal(
            3,
            Regex.Count(
                File.ReadAllText(Path.Combine(root, "deploy/Dockerfile")),
                $"^ARG VERSION={version}$",
                RegexOptions.Multiline
            )
        );
        foreach (var image in (string[])["broadsheet", "broadsheet-transcoder"])
        {
            Assert.Contains($"{image}:{version}", Single.Value);
            Assert.Contains($"{image}:{version}", Production.Value);
        }
    }
}
