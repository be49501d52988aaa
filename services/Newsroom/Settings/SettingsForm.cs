using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Urls;
using LinkOptions = Broadsheet.Site.Settings.LinkOptions;

namespace Broadsheet.Newsroom.Settings;

/// <summary>Reads the form of the settings, and finds what a person has changed in it.</summary>
internal static class SettingsForm
{
    private const StringSplitOptions Tidy = StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries;

    /// <summary>The values that are typed into the form. An empty row of a list is no entry.</summary>
    public static SiteSettings Read(IFormCollection form) =>
        new()
        {
            Name = form.GetText("name"),
            Description = form.GetText("description"),
            Language = form.GetText("language"),
            TimeZone = form.GetText("timeZone"),

            Colour = new() { Light = ReadCell(form, "colour.light", 0), Dark = ReadCell(form, "colour.dark", 0) },
            Typeface = form.GetText("typeface"),
            Css = ReadLines(form, "css"),
            Footer = ReadLines(form, "footer"),
            Rights = form.GetText("rights"),
            TranslateDefaultSection = form.ContainsKey("translateDefaultSection"),
            AiTraining = form.ContainsKey("aiTraining"),
            AdsTxt = ReadLines(form, "adsTxt"),
            Verification = ReadLines(form, "verification"),
            Analytics = ReadLines(form, "analytics"),
            AnalyticsHosts = ReadHosts(form, "analyticsHosts"),
            EmbedHosts = ReadHosts(form, "embedHosts"),
            Files =
            [
                .. Enumerable
                    .Range(0, form["files.name"].Count)
                    .Select(row => new RootFileOptions
                    {
                        Name = ReadCell(form, "files.name", row)?.TrimStart('/') ?? "",
                        Content = ReadCell(form, "files.content", row)?.ReplaceLineEndings("\n") ?? "",
                    })
                    .Where(file => file is not { Name: "", Content: "" }),
            ],
            Channels = SettingsGroup.Find(form)?.Fields.Contains("channels") == true ? ReadChannels(form) : null,
            Menu = ReadLinks(form, "menu"),
            Links = ReadLinks(form, "links"),
            Profiles = SettingsGroup.Find(form) is null ? null : ReadLinks(form, "profiles"),
            Editions =
            [
                .. Enumerable
                    .Range(0, form["editions.language"].Count)
                    .Select(row => new EditionOptions
                    {
                        Language = ReadCell(form, "editions.language", row) ?? "",
                        Name = ReadCell(form, "editions.name", row),
                        Description = ReadCell(form, "editions.description", row),
                        Mail = ReadMailIdentity(form, "editions.mail", row),
                    })
                    .Where(edition => edition is not { Language: "", Name: null, Description: null }),
            ],
        };

    /// <summary>The settings that differ from a version and are not fixed.</summary>
    public static JsonObject FindChanges(SettingsVersion basis, SiteSettings wanted)
    {
        var before = ToJson(basis.Settings);
        return new(
            ToJson(wanted)
                .Where(field =>
                    !basis.Fixed.ContainsKey(field.Key) && !JsonNode.DeepEquals(field.Value, before[field.Key])
                )
                .Select(field => KeyValuePair.Create(field.Key, field.Value?.DeepClone()))
        );
    }

    /// <summary>The settings with these changes.</summary>
    public static SiteSettings Overlay(SiteSettings settings, JsonObject changes)
    {
        var json = ToJson(settings);
        foreach (var (field, value) in changes)
            json[field] = value?.DeepClone();
        return json.Deserialize<SiteSettings>(JsonDefaults.Options)!;
    }

    public static MailIdentity? ReadMailIdentity(IFormCollection form, string prefix, int row = 0) =>
        new MailIdentity
        {
            Name = ReadCell(form, prefix + ".name", row),
            From = ReadCell(form, prefix + ".from", row),
            ReplyTo = ReadCell(form, prefix + ".replyTo", row),
            Logo = ReadCell(form, prefix + ".logo", row),
        }.NullIfEmpty();

    public static int ReadVersion(IFormCollection form) =>
        int.TryParse(form["version"], NumberStyles.None, CultureInfo.InvariantCulture, out var version) && version > 0
            ? version
            : 1;

    /// <summary>Explains a conflict as these forms handle it: they keep what was typed.</summary>
    public static Problem ExplainConflict(Problem problem, UiText text) =>
        problem.Status == StatusCodes.Status412PreconditionFailed
            ? new(text["settings.outdated"], problem.Status)
            : problem;

    /// <summary>Begins the message with the setting's label, for a page that lacks its field.</summary>
    public static Problem AddLabel(Problem problem, UiText text) =>
        text.Find("settings.field." + problem.Field?.Split('[', '.')[0]) is { } label
            ? text.Translate(problem).Prefix(label + ": ")
            : ExplainConflict(problem, text);

    private static JsonObject ToJson(SiteSettings settings) =>
        JsonSerializer.SerializeToNode(settings, JsonDefaults.Options)!.AsObject();

    private static string ReadLines(IFormCollection form, string name) =>
        form.GetText(name).Replace("\r\n", "\n", StringComparison.Ordinal);

    // People paste whole URLs.
    private static string[] ReadHosts(IFormCollection form, string name) =>
        [
            .. form.GetText(name)
                .ToLowerInvariant()
                .Split([' ', ',', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries)
                .Select(entry => entry.Split("://")[^1].Split('/')[0])
                .Distinct(),
        ];

    private static List<ChannelOptions> ReadChannels(IFormCollection form)
    {
        var channels = Enumerable
            .Range(0, form["channels.name"].Count)
            .Select(row => new ChannelOptions
            {
                Id = ReadCell(form, "channels.id", row) ?? "",
                Name = ReadCell(form, "channels.name", row) ?? "",
                Language = ReadCell(form, "channels.language", row),
                Description = ReadCell(form, "channels.description", row),
                OffAirMessage = ReadCell(form, "channels.offAirMessage", row),
                Streams = [.. (ReadCell(form, "channels.streams", row) ?? "").Split(['\r', '\n'], Tidy)],
            })
            .Where(channel => channel is not { Name: "", Streams: [] })
            .ToList();
        // A new channel takes its id from its name. It keeps it, because articles and TV apps refer to it.
        foreach (var channel in channels.Where(channel => channel.Id == ""))
        {
            var stem = Slug.Create(channel.Name, 40) is { Length: > 0 } slug ? slug : "live";
            var candidates = Enumerable.Range(2, channels.Count).Select(number => $"{stem}-{number}").Prepend(stem);
            channel.Id = candidates.First(id => !channels.Exists(other => other.Id == id));
        }
        return channels;
    }

    private static List<LinkOptions> ReadLinks(IFormCollection form, string list)
    {
        var prefix = list + ".names.";
        return
        [
            .. Enumerable
                .Range(0, form[list + ".name"].Count)
                .Select(row => new LinkOptions
                {
                    Name = ReadCell(form, list + ".name", row) ?? "",
                    Address = ReadCell(form, list + ".address", row) ?? "",
                    Names = form
                        .Keys.Where(key => key.StartsWith(prefix, StringComparison.Ordinal))
                        .Where(key => ReadCell(form, key, row) is not null)
                        .ToDictionary(key => key[prefix.Length..], key => ReadCell(form, key, row)!),
                })
                .Where(link => link is not { Name: "", Address: "" }),
        ];
    }

    public static string? ReadCell(IFormCollection form, string name, int row) =>
        form[name].ElementAtOrDefault(row)?.Trim() is { Length: > 0 } text ? text : null;
}
