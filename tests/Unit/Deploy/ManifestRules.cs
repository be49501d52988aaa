using System.Text.RegularExpressions;
using k8s;
using k8s.Models;

namespace Broadsheet.Tests.Unit.Deploy;

/// <summary>
/// Checks the objects of a site for Kubernetes: strict schemas, references between objects, the Pod Security Standard
/// "restricted", and the rules of kube-score and kube-linter that apply.
/// </summary>
internal sealed partial class ManifestRules
{
    private const string NameLabel = "app.kubernetes.io/name";

    // cert-manager creates pods with this label while it gets a certificate.
    private const string SolverLabel = "acme.cert-manager.io/http01-solver";

    // Created by hand or by operators, so they are not in the manifests.
    private static readonly string[] KnownSecrets =
    [
        "broadsheet",
        "mongodb-password",
        "rabbitmq-default-user",
        "mongodb-admin-broadsheet",
        "gateway-certificate",
        "services-certificate",
        "managed-mongodb",
        "managed-rabbitmq",
        "opensearch",
        "media-s3",
        "grafana",
    ];

    private readonly List<string> findings = [];
    private readonly List<IKubernetesObject<V1ObjectMeta>> objects = [];
    private readonly List<Workload> workloads = [];

    private ManifestRules(string yaml)
    {
        foreach (var document in Separator().Split(yaml).Where(document => !string.IsNullOrWhiteSpace(document)))
            try
            {
                var loaded = KubernetesYaml.LoadAllFromString(document, CustomResources.Types, strict: true);
                objects.AddRange(loaded.Cast<IKubernetesObject<V1ObjectMeta>>());
            }
            catch (KeyNotFoundException)
            {
                Report("unknown-kind", FirstLine(document), "there is no schema for it");
            }
            catch (Exception exception) when (exception is YamlDotNet.Core.YamlException or FormatException)
            {
                Report("schema", FirstLine(document), exception.InnerException?.Message ?? exception.Message);
            }
        workloads.AddRange(objects.OfType<V1Deployment>().Select(Workload.From));
        workloads.AddRange(objects.OfType<V1StatefulSet>().Select(Workload.From));
        workloads.AddRange(objects.OfType<V1CronJob>().Select(Workload.From));
        // The operators make the pods of these, with the name of the cluster as label.
        workloads.AddRange(
            objects
                .Where(item => item is CustomResources.RabbitmqCluster or CustomResources.MongoDbCommunity)
                .Select(Workload.FromOperator)
        );
    }

    /// <summary>Returns a line <c>rule: kind/name: reason</c> for each mistake.</summary>
    public static IReadOnlyList<string> Check(string yaml)
    {
        var rules = new ManifestRules(yaml);
        foreach (var workload in rules.workloads.Where(workload => workload.Pod is not null))
            rules.CheckPod(workload);
        rules.CheckObjects();
        rules.CheckServices();
        rules.CheckScaling();
        rules.CheckDisruption();
        rules.CheckNetwork();
        return rules.findings;
    }

    private void Report(string rule, string item, string reason) => findings.Add($"{rule}: {item}: {reason}");

    private void Require(bool isMet, string rule, string item, string reason)
    {
        if (!isMet)
            Report(rule, item, reason);
    }

    private void CheckPod(Workload workload)
    {
        var (item, pod) = (workload.Title, workload.Pod!);
        Require(Matches(workload.Selector, workload.Labels), "selector", item, "it does not select its own pods");
        Require(pod.AutomountServiceAccountToken == false, "service-account-token", item, "its pods get a token");
        Require(
            pod.HostNetwork != true && pod.HostPID != true && pod.HostIPC != true,
            "host-namespaces",
            item,
            "it shares the machine's"
        );
        Require(pod.SecurityContext?.RunAsNonRoot == true, "run-as-non-root", item, "not set");
        Require(pod.SecurityContext?.SeccompProfile?.Type == "RuntimeDefault", "seccomp", item, "no profile");
        Require(
            IsJob(pod) || pod.TopologySpreadConstraints?.Count > 0 || pod.Affinity?.PodAntiAffinity is not null,
            "no-anti-affinity",
            item,
            "all its processes may be on one machine"
        );
        var volumes = (pod.Volumes ?? []).Select(volume => volume.Name).Concat(workload.VolumeClaims).ToList();
        foreach (var volume in pod.Volumes ?? [])
        {
            Require(volume.HostPath is null, "host-path", item, volume.Name);
            if (volume.ConfigMap is { } map)
                Require(Exists<V1ConfigMap>(map.Name), "dangling-reference", item, $"no ConfigMap {map.Name}");
            if (volume.PersistentVolumeClaim is { } claim)
                Require(Exists<V1PersistentVolumeClaim>(claim.ClaimName), "dangling-reference", item, claim.ClaimName);
            if (volume.Secret is { } secret)
                Require(KnownSecrets.Contains(secret.SecretName), "dangling-reference", item, secret.SecretName);
        }
        foreach (var container in pod.Containers)
            CheckContainer(item, pod, container, volumes);
    }

    private void CheckContainer(string item, V1PodSpec pod, V1Container container, List<string> volumes)
    {
        Require(
            ImageTag().Match(container.Image) is { Success: true } tag && tag.Groups[1].Value != "latest",
            "latest-tag",
            item,
            $"{container.Image} has no fixed version"
        );
        foreach (var resource in new[] { "cpu", "memory", "ephemeral-storage" })
            Require(
                container.Resources?.Requests?.ContainsKey(resource) == true
                    && container.Resources.Limits?.ContainsKey(resource) == true,
                "resources",
                item,
                $"no request or no limit of {resource}"
            );
        var security = container.SecurityContext;
        Require(security?.AllowPrivilegeEscalation == false, "privilege-escalation", item, "it is allowed");
        Require(security?.Privileged != true, "privileged", item, "it is");
        Require(security?.ReadOnlyRootFilesystem == true, "read-only-root", item, "the root can be written");
        Require(security?.Capabilities?.Drop?.Contains("ALL") == true, "capabilities", item, "not all are dropped");
        Require(IsJob(pod) || container.LivenessProbe is not null, "liveness", item, "no probe");
        Require(IsJob(pod) || container.ReadinessProbe is not null, "readiness", item, "no probe");
        Require(
            IsJob(pod) || Describe(container.LivenessProbe) != Describe(container.ReadinessProbe),
            "same-probes",
            item,
            "a process that is not ready would be restarted"
        );
        foreach (var variable in container.Env ?? [])
            Require(
                variable.ValueFrom?.SecretKeyRef is null
                    && (variable.Value is null or "" || !SecretName().IsMatch(variable.Name)),
                "secret-in-environment",
                item,
                $"{variable.Name} should be a file"
            );
        foreach (var source in container.EnvFrom ?? [])
        {
            Require(source.SecretRef is null, "secret-in-environment", item, $"{source.SecretRef?.Name}");
            if (source.ConfigMapRef is { } map)
                Require(Exists<V1ConfigMap>(map.Name), "dangling-reference", item, $"no ConfigMap {map.Name}");
        }
        foreach (var mount in container.VolumeMounts ?? [])
            Require(volumes.Contains(mount.Name), "dangling-reference", item, $"no volume {mount.Name}");
        var pause = container.Lifecycle?.PreStop?.Sleep?.Seconds ?? 0;
        Require(
            container.Name != "service" || (pause > 0 && pod.TerminationGracePeriodSeconds > pause + 30),
            "no-drain",
            item,
            "it needs a preStop sleep, and then 30 s to end"
        );
    }

    private void CheckObjects()
    {
        foreach (var item in objects)
        {
            Require(
                item is V1Namespace || item.Metadata.NamespaceProperty is { Length: > 0 } and not "default",
                "namespace",
                Title(item),
                "it has none of its own"
            );
            Require(item is not V1Secret, "secret-in-manifest", Title(item), "make it on the cluster");
        }
        foreach (var map in objects.OfType<V1ConfigMap>())
        foreach (var setting in map.Data ?? new Dictionary<string, string>())
            Require(!SecretName().IsMatch(setting.Key), "secret-in-environment", Title(map), setting.Key);
    }

    private void CheckServices()
    {
        foreach (var service in objects.OfType<V1Service>())
        {
            var pods = workloads.Where(workload => Matches(service.Spec.Selector, workload.Labels)).ToList();
            Require(pods.Count > 0, "dangling-service", Title(service), "it selects no pods");
            Require(
                service.Spec.Type is null or "ClusterIP",
                "exposed-services",
                Title(service),
                "readers come by the Ingress"
            );
            foreach (var port in service.Spec.Ports)
                Require(
                    pods.All(workload => workload.HasPort((string?)port.TargetPort)),
                    "dangling-service",
                    Title(service),
                    $"its pods have no port {(string?)port.TargetPort}"
                );
        }
        foreach (var set in objects.OfType<V1StatefulSet>())
            Require(
                objects
                    .OfType<V1Service>()
                    .Any(service => service.Metadata.Name == set.Spec.ServiceName && service.Spec.ClusterIP == "None"),
                "statefulset-service",
                Title(set),
                $"there is no headless service {set.Spec.ServiceName}"
            );
        foreach (var ingress in objects.OfType<V1Ingress>())
        {
            foreach (var rule in ingress.Spec.Rules)
            {
                Require(
                    ingress.Spec.Tls?.Any(tls => tls.Hosts?.Contains(rule.Host) == true) == true,
                    "ingress-tls",
                    Title(ingress),
                    $"{rule.Host} has no certificate"
                );
                foreach (var backend in rule.Http.Paths.Select(path => path.Backend.Service))
                    Require(
                        objects
                            .OfType<V1Service>()
                            .Any(service =>
                                service.Metadata.Name == backend.Name
                                && service.Spec.Ports.Any(port => port.Name == backend.Port.Name)
                            ),
                        "dangling-ingress",
                        Title(ingress),
                        $"there is no service {backend.Name}"
                    );
            }
        }
    }

    private void CheckScaling()
    {
        var targets = objects
            .OfType<V2HorizontalPodAutoscaler>()
            .Select(scaler => (Title(scaler), scaler.Spec.ScaleTargetRef.Kind, scaler.Spec.ScaleTargetRef.Name))
            .Concat(
                objects
                    .OfType<CustomResources.ScaledObject>()
                    .Select(scaler =>
                        (
                            Title(scaler),
                            scaler.Spec!.ScaleTargetRef!.Kind ?? "Deployment",
                            scaler.Spec.ScaleTargetRef.Name!
                        )
                    )
            );
        foreach (var (scaler, kind, name) in targets)
        {
            var target = workloads.SingleOrDefault(workload => workload.Title == $"{kind}/{name}");
            Require(target is not null, "dangling-scaler", scaler, $"there is no {kind}/{name}");
            Require(target?.Replicas is null, "replicas-beside-scaler", $"{kind}/{name}", "each resets the other");
            if (target is not null)
                target.IsScaled = true;
        }
        foreach (var trigger in objects.OfType<CustomResources.ScaledObject>().SelectMany(item => item.Spec!.Triggers))
            Require(
                Exists<CustomResources.TriggerAuthentication>(trigger.AuthenticationRef?.Name),
                "dangling-scaler",
                trigger.Type!,
                "its authentication is not there"
            );
    }

    private void CheckDisruption()
    {
        var budgets = objects.OfType<V1PodDisruptionBudget>().ToList();
        foreach (var budget in budgets)
        {
            Require(
                budget.Spec.UnhealthyPodEvictionPolicy == "AlwaysAllow",
                "unhealthy-pod-eviction",
                Title(budget),
                "a broken pod would keep a machine from being emptied"
            );
            Require(
                (string?)budget.Spec.MaxUnavailable is not (null or "0"),
                "blocking-budget",
                Title(budget),
                "it allows no disruption"
            );
            Require(
                workloads.Any(workload => Matches(budget.Spec.Selector, workload.Labels)),
                "dangling-budget",
                Title(budget),
                "it selects no pods"
            );
        }
        // A budget for a single process would keep its machine from ever being emptied.
        foreach (var workload in workloads.Where(workload => workload.IsScaled || workload.Replicas > 1))
            Require(
                budgets.Any(budget => Matches(budget.Spec.Selector, workload.Labels)),
                "no-budget",
                workload.Title,
                "maintenance may stop all its processes at once"
            );
    }

    private void CheckNetwork()
    {
        var policies = objects.OfType<V1NetworkPolicy>().ToList();
        foreach (var workload in workloads)
        foreach (var direction in new[] { "Ingress", "Egress" })
            Require(
                policies.Any(policy =>
                    policy.Spec.PolicyTypes.Contains(direction) && Matches(policy.Spec.PodSelector, workload.Labels)
                ),
                "non-isolated-pod",
                workload.Title,
                $"no policy for {direction}"
            );
        foreach (var policy in policies)
        {
            var peers = (policy.Spec.Ingress ?? [])
                .SelectMany(rule => rule.FromProperty ?? [])
                .Concat((policy.Spec.Egress ?? []).SelectMany(rule => rule.To ?? []));
            // Peers in other namespaces cannot be checked.
            var selectors = peers
                .Where(peer => peer.NamespaceSelector is null && peer.PodSelector is not null)
                .Select(peer => peer.PodSelector)
                .Append(policy.Spec.PodSelector)
                .Where(selector => selector.MatchLabels?.ContainsKey(SolverLabel) != true);
            Require(
                selectors
                    .SelectMany(SplitByValue)
                    .All(selector => workloads.Any(workload => Matches(selector, workload.Labels))),
                "dangling-policy",
                Title(policy),
                "a selector matches no pods"
            );
        }
    }

    private bool Exists<T>(string? name)
        where T : IKubernetesObject<V1ObjectMeta> => objects.OfType<T>().Any(item => item.Metadata.Name == name);

    private static bool IsJob(V1PodSpec pod) => pod.RestartPolicy == "Never";

    private static string Title(IKubernetesObject<V1ObjectMeta> item) => $"{item.Kind}/{item.Metadata.Name}";

    private static string FirstLine(string document) =>
        string.Join(' ', Heading().Matches(document).Select(match => match.Value.Trim()));

    private static string? Describe(V1Probe? probe) =>
        probe is null
            ? null
            : $"{probe.HttpGet?.Path} {(string?)probe.HttpGet?.Port} {(string?)probe.TcpSocket?.Port} "
                + string.Join(' ', probe.Exec?.Command ?? []);

    // A selector for each value, so that a misspelt one is not hidden by the others.
    private static IEnumerable<V1LabelSelector> SplitByValue(V1LabelSelector selector) =>
        selector.MatchExpressions is not { Count: > 0 } expressions
            ? [selector]
            : expressions.SelectMany(expression =>
                expression.Values.Select(value => new V1LabelSelector
                {
                    MatchLabels = new Dictionary<string, string> { [expression.Key] = value },
                })
            );

    /// <summary>Whether a selector selects an object with these labels.</summary>
    public static bool Matches(V1LabelSelector selector, IDictionary<string, string> labels) =>
        Matches(selector.MatchLabels, labels)
        && (selector.MatchExpressions ?? []).All(expression =>
            expression.OperatorProperty == "In"
            && labels.TryGetValue(expression.Key, out var value)
            && expression.Values.Contains(value)
        );

    private static bool Matches(IDictionary<string, string>? selector, IDictionary<string, string> labels) =>
        (selector ?? new Dictionary<string, string>()).All(label =>
            labels.TryGetValue(label.Key, out var value) && value == label.Value
        );

    [GeneratedRegex("^---$", RegexOptions.Multiline)]
    private static partial Regex Separator();

    [GeneratedRegex("^(kind|  name): .*$", RegexOptions.Multiline)]
    private static partial Regex Heading();

    [GeneratedRegex("[^/]+:([^:/@]+)(@sha256:.+)?$")]
    private static partial Regex ImageTag();

    [GeneratedRegex("(password|token|secret|apikey|connectionstrings.*)$", RegexOptions.IgnoreCase)]
    private static partial Regex SecretName();

    /// <summary>Pods of one kind, and the labels by which others find them.</summary>
    private sealed record Workload(
        string Title,
        IDictionary<string, string> Labels,
        V1LabelSelector Selector,
        V1PodSpec? Pod,
        int? Replicas,
        IReadOnlyList<string> VolumeClaims
    )
    {
        public bool IsScaled { get; set; }

        public bool HasPort(string? port) =>
            Pod is null || Pod.Containers.Any(container => container.Ports?.Any(known => known.Name == port) == true);

        public static Workload From(V1Deployment item) =>
            new(
                ManifestRules.Title(item),
                item.Spec.Template.Metadata.Labels,
                item.Spec.Selector,
                item.Spec.Template.Spec,
                item.Spec.Replicas,
                []
            );

        public static Workload From(V1StatefulSet item) =>
            new(
                ManifestRules.Title(item),
                item.Spec.Template.Metadata.Labels,
                item.Spec.Selector,
                item.Spec.Template.Spec,
                item.Spec.Replicas,
                [.. (item.Spec.VolumeClaimTemplates ?? []).Select(claim => claim.Metadata.Name)]
            );

        public static Workload From(V1CronJob item) =>
            new(
                ManifestRules.Title(item),
                item.Spec.JobTemplate.Spec.Template.Metadata.Labels,
                new V1LabelSelector(),
                item.Spec.JobTemplate.Spec.Template.Spec,
                null,
                []
            );

        public static Workload FromOperator(IKubernetesObject<V1ObjectMeta> item) =>
            new(
                ManifestRules.Title(item),
                new Dictionary<string, string> { [NameLabel] = item.Metadata.Name },
                new V1LabelSelector(),
                null,
                (item as CustomResources.RabbitmqCluster)?.Spec?.Replicas
                    ?? (item as CustomResources.MongoDbCommunity)?.Spec?.Members,
                []
            );
    }
}
