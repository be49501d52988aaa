using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Description;

public sealed partial class DescriptionTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private static readonly string[] FillerWords = ["a", "an", "the", "its", "of", "is", "it", "whether", "has"];

    // Fields whose type depends on another field.
    private static readonly string[] Untyped =
    [
        // The values of the article's field that the change names: a text, a number, a list or an object.
        "MemberChange.from",
        "MemberChange.to",
        // A text, a number or a boolean, as the setting's type says.
        "ThemeSetting.default",
    ];

    [Fact]
    public async Task The_API_description_is_that_of_the_present_endpoints_and_summaries()
    {
        var generated = await ApiDocument.CreateAsync(ApiDocument.ListEndpoints(((HostedProgram)site.Server).Services));

        if (Environment.GetEnvironmentVariable("BROADSHEET_UPDATE_DOCS") == "1")
            await File.WriteAllTextAsync(ApiDocument.StoredPath, generated);
        else
            Assert.True(
                generated == await site.GetTextAsync("/api/openapi.json"),
                "openapi.json is outdated. Run docs/update."
            );
    }

    [Fact]
    public async Task Every_operation_parameter_and_field_is_explained()
    {
        var document = JsonNode.Parse(await site.GetTextAsync("/api/openapi.json"))!;
        var subjects = document["tags"]!.AsArray().Select(tag => (string)tag!["name"]!).ToList();
        var gaps = new List<string>();

        foreach (var (path, item) in document["paths"]!.AsObject().Concat(document["webhooks"]!.AsObject()))
        foreach (var (method, operation) in item!.AsObject())
        {
            var place = $"{method} {path}";
            Check(place, (string?)operation!["summary"] ?? "", operation);
            if (operation["summary"] is null || !subjects.Contains((string)operation["tags"]![0]!))
                gaps.Add($"{place}: no summary or subject");
            foreach (var parameter in operation["parameters"]?.AsArray().Where(one => one!["$ref"] is null) ?? [])
                Check($"{place} {parameter!["name"]}", (string)parameter["name"]!, parameter);
        }
        foreach (var (name, schema) in document["components"]!["schemas"]!.AsObject())
        {
            Check(name, name, schema!);
            foreach (var (field, value) in schema!["properties"]?.AsObject() ?? [])
            {
                Check($"{name}.{field}", field, value!);
                if (IsUntyped(value!) && !Untyped.Contains($"{name}.{field}"))
                    gaps.Add($"{name}.{field}: no type");
            }
        }

        Assert.True(gaps is [], string.Join('\n', gaps));

        void Check(string place, string name, JsonNode described)
        {
            var text = (string?)described["description"] ?? "";
            // A value of an enum without a summary leaves a line that ends with a colon.
            if (text.Split('\n').Any(line => line.EndsWith("`: ", StringComparison.Ordinal)))
                gaps.Add($"{place}: a value has no description");
            if (!SplitWords(text).Except(SplitWords(name)).Except(FillerWords).Any())
                gaps.Add($"{place}: the description is missing or only restates the name");
        }
    }

    private static bool IsUntyped(JsonNode field) =>
        field.ToJsonString().Contains("#/components/schemas/Json", StringComparison.Ordinal)
        || field.AsObject().All(keyword => keyword.Key is "description" or "default");

    private static IEnumerable<string> SplitWords(string text) =>
        Word().Matches(text).Select(word => word.Value.ToLowerInvariant());

    [GeneratedRegex(@"\p{Lu}?\p{Ll}+|\p{Lu}+(?!\p{Ll})|\d+")]
    private static partial Regex Word();
}
