using System.ComponentModel.DataAnnotations;
using System.Net;
using System.Net.Sockets;
using System.Reflection;
using Broadsheet.Gateway;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.Settings;
using Broadsheet.Ingestion;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Rendering;
using Broadsheet.Search;
using Broadsheet.Site;
using Broadsheet.Storage;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace Broadsheet.Tests.Unit.Hosting;

/// <summary>
/// Invalid settings are reported in a sentence before the start. Covers every setting of every class of options.
/// </summary>
public sealed class SettingsCheckTests
{
    /// <summary>Every setting that is not a text or a choice, with the class of its section and its key.</summary>
    public static TheoryData<string> NonTextSettings =>
        [
            .. GetSettings()
                .Where(setting =>
                    GetValueType(setting.Property) != typeof(string) && !GetValueType(setting.Property).IsEnum
                )
                .Select(setting => setting.Key),
        ];

    [Theory]
    [MemberData(nameof(NonTextSettings))]
    public void An_unreadable_setting_is_reported_with_its_value_and_the_expected_form(string key)
    {
        var property = GetSettings().Single(setting => setting.Key == key).Property;
        var problem = Assert.Single(FindProblems(key, "nonsense"));
        Assert.StartsWith($"{key.Replace(":", "__")} is “nonsense”: it must be ", problem);
        if (GetValueType(property) != typeof(bool))
            Assert.Matches(" from [^ ]+ to [^ ]+\\.$", problem);
    }

    [Theory]
    [MemberData(nameof(NonTextSettings))]
    public void An_out_of_range_setting_is_reported_with_its_value_and_the_range(string key)
    {
        var property = GetSettings().Single(setting => setting.Key == key).Property;
        if (GetValueType(property) == typeof(bool))
            return;
        Assert.NotNull(property.GetCustomAttribute<RangeAttribute>());
        foreach (
            var value in GetValueType(property) == typeof(TimeSpan)
                ? new[] { "-00:00:01", "10000.00:00:00" }
                :
                [
                    "-1",
                    property.GetCustomAttribute<RangeAttribute>()!.Maximum is > 2e9 ? "2000000000000" : "2000000000",
                ]
        )
        {
            var problem = Assert.Single(FindProblems(key, value));
            Assert.StartsWith($"{key.Replace(":", "__")} is “{value}”: it must be ", problem);
            Assert.Matches(" from [^ ]+ to [^ ]+\\.$", problem);
        }
    }

    [Theory]
    [InlineData("Site:Tax", "nonsense", "Site__Tax is “nonsense”: it must be one of None, Inclusive")]
    [InlineData("Site:Tax", "7", "give None, Inclusive or Exclusive")]
    [InlineData("Site:Address", "news.example", "Site__Address is “news.example”: it must be an address like")]
    [InlineData("Site:Address", "http://", "Site__Address is “http://”: it must be an address like")]
    [InlineData("Site:Address", "ftp://news.example", "Site__Address is “ftp://news.example”")]
    [InlineData("Site:Mirrors:0", "mirror", "'mirror' in Site:Mirrors is not the address of a site")]
    [InlineData(
        "Site:Links:0:Address",
        "javascript:alert(1)",
        "Links, number 1: 'javascript:alert(1)' is not an address"
    )]
    [InlineData(
        "Site:Links:0:Address",
        "http://letters.example",
        "is not an address that begins with https: or mailto:"
    )]
    [InlineData("Site:Links:0:Address", "mailto:a@letters.example", "Links, number 1: give the name that readers see.")]
    [InlineData("Site:Sources:Gazette", "many", "Site__Sources__Gazette is “many”: it must be a whole number")]
    [InlineData("Site:Name", "", "Site__Name is “”: it must not be empty.")]
    [InlineData("Site:TimeZone", "Mars/Olympus", "there is no Mars/Olympus")]
    [InlineData("Syndication:Hub", "hub", "Syndication__Hub is “hub”: it must be an address like")]
    [InlineData("Syndication:TvRating", "X", "Syndication__TvRating is “X”: it must be one of NR,")]
    [InlineData("Syndication:TvCountries", "usa", "Syndication__TvCountries is “usa”: it must be country codes")]
    [InlineData(
        "Gateway:TrustedProxies:0",
        "10.0.0.0/40",
        "Gateway__TrustedProxies__0 is “10.0.0.0/40”: it must be a network like"
    )]
    [InlineData(
        "Ingestion:Fetch:AllowedNetworks:1",
        "10.0.0.0/33",
        "Ingestion__Fetch__AllowedNetworks__1 is “10.0.0.0/33”: it must be a network like"
    )]
    [InlineData("Services:Storage", "storage:8080", "Services__Storage is “storage:8080”: it must be an address like")]
    [InlineData("Cdn:PurgeAddress", "cdn", "'cdn' in Cdn:PurgeAddress is not an address")]
    [InlineData("Telemetry:MetricsAddress", "9464", "Telemetry__MetricsAddress is “9464”: it must be an address like")]
    public void An_invalid_text_setting_is_reported_with_the_expected_form(string key, string value, string sentence) =>
        Assert.Contains(sentence, Assert.Single(FindProblems(key, value)));

    [Theory]
    [InlineData("Ingestion:ApiKey")]
    [InlineData("Services:Token")]
    public void A_secret_that_is_too_short_is_reported_without_its_value(string key)
    {
        var problem = Assert.Single(FindProblems(key, "hunter2"));
        Assert.Contains(key.Replace(":", "__"), problem);
        Assert.Contains("24 characters", problem);
        Assert.DoesNotContain("hunter2", problem);
    }

    [Fact]
    public void A_command_line_setting_is_reported_as_written_there()
    {
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection([new("Gateway:Life", "00:01:00")])
            .AddCommandLine(["--Gateway:Life=x"])
            .Build();
        Assert.StartsWith(
            "--Gateway:Life is “x”",
            Assert.Single(SettingsCheck.FindProblems(configuration, new(typeof(GatewayOptions), "Gateway")))
        );
    }

    [Fact]
    public void All_invalid_settings_are_reported_together()
    {
        var builder = CreateBuilder();
        builder.Configuration["Gateway:Life"] = "x";
        builder.Configuration["Search:CommitSeconds"] = "-1";
        builder.Configuration["Logging:LogLevel:Default"] = "loud";
        var refusal = Assert.Throws<StartException>(() => SettingsCheck.Run(builder));
        Assert.Equal(
            ["Search__CommitSeconds", "Gateway__Life", "Logging__LogLevel__Default"],
            refusal.Message.Split(Environment.NewLine).Select(line => line.Split(' ')[0])
        );
    }

    [Fact]
    public void Unknown_settings_are_found()
    {
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection([
                new("Ingestion:PolEvery", "00:10:00"),
                new("Ingestion:pollevery", "00:10:00"),
                new("Ingestion:Fetch:TimeLimits", "1"),
                new("Ingestion:Fetch:AllowedNetworks:0", "10.0.0.0/8"),
            ])
            .Build();
        Assert.Equal(
            ["Ingestion:Fetch:TimeLimits", "Ingestion:PolEvery"],
            SettingsCheck.FindUnknown(configuration.GetSection("Ingestion"), typeof(IngestionOptions)).Order()
        );
    }

    [Theory]
    [InlineData("Services:storage", "nowhere", "Services__storage")]
    [InlineData("ConnectionStrings:RabbitMQ", "http://broadsheet:hunter2@broker", "ConnectionStrings__RabbitMQ")]
    [InlineData("ConnectionStrings:MongoDB", "mongo:hunter2", "ConnectionStrings__MongoDB")]
    [InlineData("OTEL_EXPORTER_OTLP_ENDPOINT", "collector", "OTEL_EXPORTER_OTLP_ENDPOINT")]
    public void An_invalid_connection_string_is_reported_without_its_password(string key, string value, string name)
    {
        var refusal = Assert.Throws<StartException>(() => CreateBuilder((key, value)));
        Assert.StartsWith(name, refusal.Message);
        Assert.DoesNotContain("hunter2", refusal.Message);
    }

    [Fact]
    public void A_port_in_use_is_reported_before_the_start()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        var url = $"http://127.0.0.1:{((IPEndPoint)other.LocalEndpoint).Port}";
        var refusal = Assert.Throws<StartException>(() => PortCheck.Run(CreateConfiguration("urls", url)));
        Assert.Contains($"Another program listens on {url}", refusal.Message);
        Assert.Contains("--urls", refusal.Message);
    }

    [Theory]
    [InlineData("urls", "nonsense", "is not an address to listen on")]
    [InlineData("urls", "http://localhost:99999", "is not an address to listen on")]
    [InlineData("urls", "http://localhost:abc", "is not an address to listen on")]
    [InlineData("http_ports", "abc", "is not a port")]
    [InlineData("Telemetry:MetricsAddress", "nonsense", "is not an address to listen on")]
    public void An_invalid_listen_address_is_reported_before_the_start(string key, string value, string sentence) =>
        Assert.Contains(
            sentence,
            Assert.Throws<StartException>(() => PortCheck.Run(CreateConfiguration(key, value))).Message
        );

    [Theory]
    [InlineData("http://localhost:5005", "http://localhost:5005")]
    [InlineData("http://+:8080;https://+:8443", "http://localhost:8080")]
    [InlineData("http://127.0.0.1:81", "http://127.0.0.1:81")]
    [InlineData("http://[::]:81", "http://localhost:81")]
    public void The_default_site_address_is_derived_from_the_listen_address(string urls, string address) =>
        Assert.Equal(address, PortCheck.GetLocalAddress(urls));

    private static IConfiguration CreateConfiguration(string key, string value) =>
        new ConfigurationBuilder().AddInMemoryCollection([new(key, value)]).Build();

    private static IEnumerable<string> FindProblems(string key, string value)
    {
        var configuration = CreateConfiguration(key, value);
        return GetSections()
            .Where(section => key.StartsWith(section.Name + ":", StringComparison.Ordinal))
            .SelectMany(section => SettingsCheck.FindProblems(configuration, section));
    }

    private static IReadOnlyList<SettingsSection> GetSections() =>
        [.. CreateBuilder().Services.Select(service => service.ImplementationInstance).OfType<SettingsSection>()];

    private static IEnumerable<(string Key, PropertyInfo Property)> GetSettings() =>
        GetSections().SelectMany(section => GetSettingsBelow(section.Type, section.Name));

    private static IEnumerable<(string Key, PropertyInfo Property)> GetSettingsBelow(Type type, string path) =>
        SettingsCheck
            .GetProperties(type)
            .Where(property => SettingsCheck.GetItemType(property.PropertyType) is null)
            .SelectMany(property =>
                SettingsCheck.IsSimple(property.PropertyType)
                    ? [($"{path}:{property.Name}", property)]
                    : GetSettingsBelow(property.PropertyType, $"{path}:{property.Name}")
            );

    private static Type GetValueType(PropertyInfo property) =>
        Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType;

    private static WebApplicationBuilder CreateBuilder(params ReadOnlySpan<(string Key, string Value)> settings)
    {
        var builder = ProcessDefaults.CreateBuilder([]);
        foreach (var (key, value) in settings)
            builder.Configuration[key] = value;
        builder.AddDefaults("test").AddSite();
        foreach (var module in IngestionService.Modules)
            builder.AddModule(module);
        builder.AddModule(new StorageService());
        builder.AddModule(new SearchService());
        builder.AddModule(new RenderingService());
        GatewayService.Add(builder);
        builder.AddBus();
        return builder;
    }
}
