using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace Broadsheet.Tests.Unit.Hosting;

/// <summary>The settings that the file and the environment fix, and how stored ones give way to them.</summary>
public sealed class FixedSettingsTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet-fixed-").FullName;

    [Theory]
    [InlineData("""{"name":"Broadsheet","language":"en","links":[]}""", "", "")]
    [InlineData($$"""{"name":"The Oster Courier","rights":"{{FixedSettings.FormerSampleRights}}"}""", "", "")]
    [InlineData("""{"Colour":{"dark":"#ff9b93","LIGHT":"#9a1f2e"}}""", "", "")]
    [InlineData("""{"colour":{"light":"#9a1f2e"}}""", "", "colour publication.json")]
    [InlineData("""{"name":"The Oster Courier Weekly"}""", "", "name publication.json")]
    [InlineData("""{"aiTraining":true}""", "", "aiTraining publication.json")]
    [InlineData("{}", "Site:Language=en", "language environment")]
    [InlineData("{}", "Site:Description=", "")]
    [InlineData("""{"editions":[{"language":"fr"}]}""", "Site:Editions:0:Name=Le Phare", "editions environment")]
    public void Only_a_value_that_somebody_chose_is_fixed(string file, string argument, string expected) =>
        Assert.Equal(
            expected,
            string.Join(", ", new FixedSettings(Configure(file, argument)).Sources.Select(s => $"{s.Key} {s.Value}"))
        );

    [Theory]
    [InlineData("""{"language":"fr"}""", "de", "fr", "fr it")]
    [InlineData("""{"editions":[{"language":"fr"}]}""", "fr", "it", "en fr")]
    [InlineData("{}", "de", "fr", "de fr it")]
    public void Stored_languages_never_collide_with_those_of_a_later_file(
        string file,
        string language,
        string edition,
        string expected
    )
    {
        var configuration = Configure(file, "");
        var site = configuration.GetSection("Site").Get<SiteOptions>()!;
        EditionOptions[] editions = [new() { Language = edition }, new() { Language = "it" }];
        new StoredSettings(new() { Language = language, Editions = editions }).ApplyTo(site, new(configuration));
        Assert.Equal(expected, string.Join(' ', site.Editions.Select(own => own.Language).Prepend(site.Language)));
    }

    /// <inheritdoc />
    public void Dispose() => Directory.Delete(folder, recursive: true);

    private ConfigurationManager Configure(string file, string argument)
    {
        File.WriteAllText(Path.Combine(folder, PublicationFile.FileName), file);
        var configuration = new ConfigurationManager();
        configuration.AddCommandLine(["Publication=" + folder, argument]);
        configuration.AddPublication();
        return configuration;
    }
}
