using System.Xml.Linq;
using Xunit;

namespace Broadsheet.Tests.Unit.Rules;

/// <summary>
/// References between projects and to packages. They keep the services separate, although one process can hold them
/// all.
/// </summary>
public sealed class ProjectReferenceTests
{
    /// <summary>The folder with the solution.</summary>
    internal static readonly string RepositoryRoot = FindRepositoryRoot();

    // services/README.md has the same table. A library references only libraries above it in this list.
    private static readonly Dictionary<string, (string Projects, string Packages)> Allowed = new()
    {
        ["services/Shared/Contracts"] = ("", ""),
        ["services/Shared/Text"] = ("Contracts", "AngleSharp DiffPlex HtmlSanitizer"),
        ["services/Shared/Formats"] = ("Contracts Text", "AngleSharp MimeKit.Core UTF.Unknown YamlDotNet"),
        ["services/Shared/Themes"] = ("Contracts", ""),
        ["services/Shared/Imaging"] = ("", "$(NativeVips) NetVips"),
        ["services/Shared/S3"] = ("Contracts", "AWSSDK.S3 AWSSDK.SecurityToken"),
        ["services/Shared/Hosting"] = (
            "Contracts",
            "MassTransit.RabbitMQ Microsoft.Extensions.Http.Resilience OpenTelemetry.Exporter.OpenTelemetryProtocol "
                + "OpenTelemetry.Exporter.Prometheus.AspNetCore "
                + "OpenTelemetry.Extensions.Hosting OpenTelemetry.Instrumentation.AspNetCore "
                + "OpenTelemetry.Instrumentation.Http OpenTelemetry.Instrumentation.Runtime"
        ),
        ["services/Shared/Localization"] = ("Contracts", ""),
        ["services/Shared/Site"] = ("Contracts Hosting Localization", ""),
        ["services/Shared/Stores"] = ("Contracts Hosting", "Microsoft.Data.Sqlite MongoDB.Driver"),
        ["services/Shared/Web"] = ("Contracts", ""),
        ["services/Shared/Api"] = ("Contracts Hosting Site Stores Text Web", ""),
        ["services/Shared/Commands"] = ("Contracts Formats Localization S3 Themes", "System.CommandLine"),
        ["services/Shared/Clients"] = ("Contracts Hosting Site Themes", "Yarp.ReverseProxy"),
        ["services/Shared/Fetching"] = ("Contracts Hosting Site Text", ""),
        ["services/Shared/Mail"] = ("Contracts Hosting Site", "MailKit MimeKit.Cryptography"),
        ["services/Shared/Content"] = ("Clients Contracts Fetching Formats Hosting Imaging Site Text", ""),
        ["services/Publication"] = (
            "Api Clients Content Contracts Fetching Formats Hosting Imaging Site Stores Text Themes Web",
            ""
        ),
        ["services/Social"] = ("Api Clients Contracts Fetching Hosting Site Stores Web", ""),
        ["services/Webhooks"] = ("Api Clients Contracts Fetching Hosting Site Stores Text Web", ""),
        ["services/Admin"] = ("Api Clients Commands Contracts Formats Hosting Site Stores Text Web", "Cronos"),
        ["services/Ingestion"] = (
            "Admin Api Clients Commands Content Contracts Fetching Formats Hosting Imaging Publication "
                + "Site Social Stores Text Web Webhooks",
            ""
        ),
        ["services/Storage"] = ("Contracts Hosting Imaging S3 Site Stores Text", ""),
        ["services/Search"] = ("Contracts Hosting Site Web", "Lucene.Net Lucene.Net.Analysis.Common"),
        ["services/Rendering"] = (
            "Clients Contracts Hosting Imaging Site Stores Text Themes Web",
            "AngleSharp Fluid.Core Markdig System.IO.Hashing"
        ),
        ["services/Newsroom"] = (
            "Api Clients Contracts Hosting Mail Site Stores Text Themes Web",
            "DnsClient Lucene.Net Lucene.Net.Analysis.Common Markdig "
                + "Microsoft.AspNetCore.Authentication.OpenIdConnect QRCoder"
        ),
        ["services/Audience"] = (
            "Api Clients Contracts Fetching Hosting Mail Site Stores Web",
            "Lib.Net.Http.WebPush Stripe.net"
        ),
        ["services/Transcoder"] = ("Clients Contracts Hosting", ""),
        ["gateway"] = ("Contracts Hosting Site", "Yarp.ReverseProxy"),
        ["deploy/Tool"] = ("Commands", ""),
        ["deploy/AllInOne"] = (
            "Audience Gateway Ingestion Newsroom Rendering Search Storage Tool Transcoder",
            "Microsoft.Extensions.Hosting.Systemd"
        ),
    };

    [Fact]
    public void Projects_reference_only_the_projects_and_packages_allowed_to_them()
    {
        var projects = new[] { "services", "gateway", "deploy" }
            .SelectMany(folder =>
                Directory.EnumerateFiles(Path.Combine(RepositoryRoot, folder), "*.csproj", SearchOption.AllDirectories)
            )
            .ToDictionary(path => GetRelativePath(Path.GetDirectoryName(path)!), XDocument.Load);
        Assert.Equal(Allowed.Keys.Order(), projects.Keys.Order());
        foreach (var (project, file) in projects)
        {
            Assert.Equal(
                (project, Allowed[project].Projects),
                (project, List("ProjectReference", Path.GetFileNameWithoutExtension))
            );
            Assert.Equal((project, Allowed[project].Packages), (project, List("PackageReference", name => name)));

            string List(string element, Func<string, string?> shorten) =>
                string.Join(
                    ' ',
                    file.Descendants(element)
                        .Select(reference => shorten(reference.Attribute("Include")!.Value))
                        .Order(StringComparer.Ordinal)
                );
        }
    }

    [Fact]
    public void No_service_or_library_references_a_project_of_deploy()
    {
        var deployed = Allowed.Keys.Where(project => project.StartsWith("deploy/")).ToList();
        var used = Allowed.Keys.Except(deployed).SelectMany(project => Allowed[project].Projects.Split(' '));
        Assert.Empty(used.Intersect(deployed.Select(Path.GetFileName)));
    }

    [Fact]
    public void Every_shared_library_serves_two_programs_or_modules()
    {
        var programs = Allowed.Keys.Where(project => !project.Contains("/Shared/") && project != "deploy/AllInOne");
        Assert.All(Allowed.Keys.Where(project => project.Contains("/Shared/")), library =>
            Assert.True(programs.Count(program => Uses(program, library)) >= 2)
        );

        static bool Uses(string project, string library) =>
            Allowed[project]
                .Projects.Split(' ')
                .Select(name => "services/Shared/" + name)
                .Any(used => used == library || (Allowed.ContainsKey(used) && Uses(used, library)));
    }

    [Theory]
    [InlineData("MongoDB.Driver")]
    [InlineData("Microsoft.Data.Sqlite")]
    [InlineData("NetVips")]
    [InlineData("Lucene.Net")]
    [InlineData("AngleSharp")]
    public void The_gateway_carries_no_library_of_stores_pictures_or_search(string package)
    {
        // The lock file also has the packages that others bring.
        var packages = File.ReadAllText(Path.Combine(RepositoryRoot, "gateway/packages.lock.json"));
        Assert.Contains("\"Yarp.ReverseProxy\"", packages);
        Assert.DoesNotContain($"\"{package}\"", packages);
    }

    [Fact]
    public void Only_the_bus_registration_uses_transport_APIs()
    {
        var others = Directory
            .EnumerateFiles(RepositoryRoot, "*.cs", SearchOption.AllDirectories)
            .Where(path => !GetRelativePath(path).Split('/').Any(part => part is "bin" or "obj" or "tests"))
            .Where(path => GetRelativePath(path) != "services/Shared/Hosting/Messaging/BusRegistration.cs")
            .Where(path =>
                File.ReadAllText(path) is var text
                && (text.Contains("UsingRabbitMq") || text.Contains("UsingInMemory") || text.Contains("IRabbitMq"))
            )
            .Select(GetRelativePath);
        Assert.Empty(others);
    }

    private static string GetRelativePath(string path) => Path.GetRelativePath(RepositoryRoot, path).Replace('\\', '/');

    private static string FindRepositoryRoot()
    {
        for (var folder = new DirectoryInfo(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
            if (File.Exists(Path.Combine(folder.FullName, "Broadsheet.slnx")))
                return folder.FullName;
        throw new DirectoryNotFoundException("The tests must run from within the repository.");
    }
}
