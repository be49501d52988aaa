using System.Text.RegularExpressions;
using Broadsheet.Hosting;
using Broadsheet.Tests.Unit.Rules;
using Xunit;
using YamlDotNet.Core;
using YamlDotNet.Serialization;

namespace Broadsheet.Tests.Unit.Deploy;

/// <summary>The site for Docker Compose, <c>docker-compose.yml</c>, and the image that it builds.</summary>
public sealed partial class ComposeFileTests
{
    private static readonly string Text = Read("docker-compose.yml");
    private static readonly Dictionary<object, object> Services =
        (Dictionary<object, object>)
            new Deserializer().Deserialize<Dictionary<string, object>>(
                new MergingParser(new Parser(new StringReader(Text)))
            )["services"];

    [Fact]
    public void Every_container_has_limits_of_memory_processes_and_logs() => Assert.All(Services, service =>
        {
            var settings = (Dictionary<object, object>)service.Value;
            Assert.Contains("mem_limit", settings.Keys);
            Assert.Contains("pids_limit", settings.Keys);
            Assert.Equal("true", settings["read_only"]);
            var logging = (Dictionary<object, object>)settings["logging"];
            Assert.Contains("max-size", ((Dictionary<object, object>)logging["options"]).Keys);
        });

    // BuildKit prefers a default to the value of the platform, and would put x64 code into the image for arm64.
    [Fact]
    public void The_image_takes_its_architecture_from_the_builder() =>
        Assert.Equal(
            ["ARG TARGETARCH"],
            Read("deploy/Dockerfile").Split('\n').Where(line => line.StartsWith("ARG TARGET", StringComparison.Ordinal))
        );

    [Fact]
    public void No_service_keeps_another_from_starting() => Assert.DoesNotContain("service_healthy", Text);

    // The servers' own tools start a virtual machine for each check.
    [Fact]
    public void Health_checks_of_the_broker_and_the_database_only_open_a_port() =>
        Assert.All(["rabbitmq", "mongo"], name =>
        {
            var check = (Dictionary<object, object>)((Dictionary<object, object>)Services[name])["healthcheck"];
            Assert.Matches("^exec 3<>/dev/tcp/127.0.0.1/[0-9]+$", (string)((List<object>)check["test"])[^1]);
        });

    [Fact]
    public void Another_port_is_also_in_the_links_of_the_site()
    {
        var gateway = (Dictionary<object, object>)Services["gateway"];
        Assert.Equal(
            ["${BROADSHEET_PROXY:+127.0.0.1:}${BROADSHEET_PORTS:-${BROADSHEET_PORT:-8080}}:8080"],
            (List<object>)gateway["ports"]
        );
        var environment = (Dictionary<object, object>)gateway["environment"];
        Assert.Equal("${BROADSHEET_PORT:-8080}", environment["Site__LocalPort"]);
    }

    [Fact]
    public void Every_service_has_a_container_and_the_others_know_the_newsroom() =>
        Assert.All(ServiceOptions.Names.Append("gateway"), name =>
        {
            var service = (Dictionary<object, object>)Services[name];
            Assert.Equal($"broadsheet.{name}.dll", (string)((List<object>)service["command"])[0], ignoreCase: true);
            Assert.Equal(
                "http://newsroom:8080",
                ((Dictionary<object, object>)service["environment"])["Services__Newsroom"]
            );
        });

    [Fact]
    public void Proxies_are_trusted_only_while_the_plain_port_is_closed_to_other_machines()
    {
        var trusted = GetEnvironment("gateway").Where(pair => pair.Key.Contains("TrustedProxies")).ToList();
        Assert.NotEmpty(trusted);
        Assert.All(trusted, pair => Assert.StartsWith("${BROADSHEET_PROXY:+", pair.Value));
    }

    [Fact]
    public void One_service_builds_each_image()
    {
        var builders = Services
            .Values.Cast<Dictionary<object, object>>()
            .Where(service => service.ContainsKey("build"));
        Assert.Equal(
            ["${BROADSHEET_TRANSCODER_IMAGE:-broadsheet-transcoder}", "${BROADSHEET_IMAGE:-broadsheet}"],
            builders.Select(service => (string)service["image"])
        );
    }

    [Fact]
    public void The_Transcoder_has_no_route_to_the_internet_and_no_password_of_the_database()
    {
        Assert.Equal(["inside"], (List<object>)((Dictionary<object, object>)Services["transcoder"])["networks"]);
        Assert.Empty(GetEnvironment("transcoder")["ConnectionStrings__MongoDB"]);
    }

    [Fact]
    public void No_value_hides_a_setting_of_the_env_file() => Assert.All(ServiceOptions.Names.Append("gateway"), name =>
        {
            Assert.Contains("env_file", ((Dictionary<object, object>)Services[name]).Keys);
            var settings = GetEnvironment(name)
                .Where(pair => pair.Key.Contains("__") && pair.Value.Length > 0)
                .Where(pair =>
                    !Regex.IsMatch(
                        pair.Key,
                        "^(Services__(Newsroom|Audience|Transcoder)|Site__LocalPort|.*Proxies__10.)$"
                    )
                );
            Assert.All(settings, pair => Assert.StartsWith($"${{{pair.Key}:-", pair.Value));
        });

    [Theory]
    [InlineData("opensearch", "ConnectionStrings__OpenSearch", "search")]
    [InlineData("s3", "ConnectionStrings__S3", "storage")]
    public void An_optional_server_has_a_profile_and_only_its_service_knows_its_address(
        string server,
        string setting,
        string service
    )
    {
        var container = (Dictionary<object, object>)Services[server];
        Assert.Equal([server], (List<object>)container["profiles"]);
        Assert.DoesNotContain("ports", container.Keys);
        Assert.Equal(
            [service],
            ServiceOptions.Names.Append("gateway").Where(name => GetEnvironment(name)[setting].Length > 0)
        );
    }

    [Theory]
    [InlineData("ConnectionStrings__Smtp")]
    [InlineData("Mail__DkimKey")]
    public void Only_the_services_that_send_mail_have_its_secrets(string setting) =>
        Assert.Equal(
            ["audience", "newsroom"],
            ServiceOptions.Names.Append("gateway").Where(name => GetEnvironment(name)[setting].Length > 0).Order()
        );

    [Theory]
    [InlineData("Stripe__SecretKey")]
    [InlineData("Stripe__WebhookSecret")]
    public void Only_Audience_has_the_secrets_of_Stripe(string setting) =>
        Assert.Equal(
            ["audience"],
            ServiceOptions.Names.Append("gateway").Where(name => GetEnvironment(name)[setting].Length > 0)
        );

    [Fact]
    public void Samples_are_loaded_only_on_request() =>
        Assert.EndsWith("${BROADSHEET_SAMPLES:-}}", GetEnvironment("ingestion")["Ingestion__Samples"]);

    [Fact]
    public void The_image_is_built_from_the_committed_scripts_without_their_packages()
    {
        var ignored = Read(".dockerignore").Split('\n');
        Assert.Contains("**/node_modules", ignored);
        Assert.DoesNotContain(ignored, pattern => Regex.IsMatch(pattern, @"Assets|Newsroom|\.js"));
    }

    [Fact]
    public void Passwords_are_required_and_have_no_default()
    {
        var passwords = Secrets().Matches(Text);
        Assert.True(passwords.Count >= 5);
        Assert.All(passwords, password => Assert.StartsWith(":?", password.Groups[2].Value));
    }

    [Fact]
    public void The_file_with_the_passwords_is_ignored_by_git_and_by_the_image()
    {
        Assert.Contains(".env", Read(".gitignore").Split('\n'));
        Assert.Contains(".env*", Read(".dockerignore").Split('\n'));
    }

    [Fact]
    public void Every_program_has_one_data_folder_that_its_user_may_write()
    {
        var programs = Services
            .Values.Cast<Dictionary<object, object>>()
            .Where(one => one.ContainsKey("env_file"))
            .ToList();
        Assert.NotEmpty(programs);
        Assert.All(programs, settings =>
        {
            var mounts = ((List<object>)settings["tmpfs"]).Concat((List<object>)settings["volumes"]).Cast<string>();
            Assert.Matches(@"^\w+:/data$|^/data:uid=1654\b", Assert.Single(mounts, mount => mount.Contains("/data")));
        });
    }

    [Fact]
    public void The_image_leaves_no_anonymous_volumes_and_needs_no_shell()
    {
        var dockerfile = Read("deploy/Dockerfile");
        Assert.DoesNotContain("VOLUME", dockerfile);
        var final = dockerfile[dockerfile.LastIndexOf("\nFROM ", StringComparison.Ordinal)..];
        Assert.DoesNotContain("\nRUN ", final);
        Assert.DoesNotMatch("(CMD|ENTRYPOINT) [^\\[]", final);
    }

    private static Dictionary<string, string> GetEnvironment(string service) =>
        ((Dictionary<object, object>)((Dictionary<object, object>)Services[service])["environment"]).ToDictionary(
            pair => (string)pair.Key,
            pair => (string)pair.Value
        );

    private static string Read(string path) =>
        File.ReadAllText(Path.Combine(ProjectReferenceTests.RepositoryRoot, path));

    [GeneratedRegex(@"\$\{(RABBITMQ_PASSWORD|MONGODB_PASSWORD|SERVICES_TOKEN)([^}]*)\}")]
    private static partial Regex Secrets();
}
