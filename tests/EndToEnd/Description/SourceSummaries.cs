using System.Globalization;
using System.Reflection;
using System.Text.Json;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Broadsheet.Tests.EndToEnd.Description;

/// <summary>Reads the doc comments of the product's types and their members from the source, as Markdown.</summary>
internal static partial class SourceSummaries
{
    private const BindingFlags Statics = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;

    // By "Namespace.Type" and "Namespace.Type.Member".
    private static readonly Lazy<Dictionary<string, XElement>> Comments = new(ReadAll);

    /// <summary>The summary of a type, or of one of its properties or enum values; null if it has none.</summary>
    public static string? Find(Type type, string? member = null)
    {
        var key = type.FullName!.Replace('+', '.') + (member is null ? "" : "." + member);
        if (!Comments.Value.TryGetValue(key, out var comment))
            return null;
        return WhiteSpace().Replace(ToMarkdown(comment, type), " ").Trim();
    }

    private static Dictionary<string, XElement> ReadAll()
    {
        var comments = new Dictionary<string, XElement>();
        var files = Directory
            .EnumerateFiles(Path.Combine(TestEnvironment.Root, "services"), "*.cs", SearchOption.AllDirectories)
            .Where(file => !file.Split(Path.DirectorySeparatorChar).Contains("obj"));
        foreach (var file in files)
        {
            var root = CSharpSyntaxTree.ParseText(File.ReadAllText(file)).GetRoot();
            foreach (var type in root.DescendantNodes().OfType<BaseTypeDeclarationSyntax>())
                AddType(comments, type);
        }
        return comments;
    }

    private static void AddType(Dictionary<string, XElement> comments, BaseTypeDeclarationSyntax type)
    {
        var name = string.Join('.', type.AncestorsAndSelf().Reverse().Select(GetName).OfType<string>());
        var comment = ReadComment(type);
        Add(name, comment.Element("summary"));
        foreach (var parameter in comment.Elements("param"))
            Add($"{name}.{parameter.Attribute("name")!.Value}", parameter);
        foreach (
            var member in type.ChildNodes()
                .Where(node => node is PropertyDeclarationSyntax or EnumMemberDeclarationSyntax)
        )
            Add($"{name}.{GetName(member)}", ReadComment(member).Element("summary"));

        void Add(string key, XElement? text)
        {
            if (text is not null)
                comments.TryAdd(key, text);
        }
    }

    private static string? GetName(SyntaxNode node) =>
        node switch
        {
            BaseNamespaceDeclarationSyntax space => space.Name.ToString(),
            BaseTypeDeclarationSyntax type => type.Identifier.Text,
            PropertyDeclarationSyntax property => property.Identifier.Text,
            EnumMemberDeclarationSyntax value => value.Identifier.Text,
            _ => null,
        };

    private static XElement ReadComment(SyntaxNode node)
    {
        var lines = node.GetLeadingTrivia()
            .ToFullString()
            .Split('\n', StringSplitOptions.TrimEntries)
            .Where(line => line.StartsWith("///", StringComparison.Ordinal))
            .Select(line => line[3..]);
        return XElement.Parse($"<doc>{string.Join(' ', lines)}</doc>", LoadOptions.PreserveWhitespace);
    }

    private static string ToMarkdown(XElement comment, Type owner) =>
        string.Concat(
            comment
                .Nodes()
                .Select(node =>
                    node switch
                    {
                        XText text => text.Value,
                        XElement { Name.LocalName: "c" } code => $"`{code.Value}`",
                        XElement link when link.FirstAttribute is { Name.LocalName: "cref" or "name" } target =>
                            Resolve(target.Value, owner),
                        XElement other => ToMarkdown(other, owner),
                        _ => "",
                    }
                )
        );

    // A constant becomes its value, and a property its name in JSON.
    private static string Resolve(string reference, Type owner)
    {
        var parts = reference.Split('.');
        var name = parts[^1];
        var scopes = parts is [.., var typeName, _] ? FindTypes(typeName) : [owner, owner.DeclaringType ?? owner];
        foreach (var type in scopes)
        {
            var value = type.GetField(name, Statics)?.GetValue(null) ?? type.GetProperty(name, Statics)?.GetValue(null);
            if (value is not null)
                return Format(value);
            if (type.GetProperty(name) is not null)
                return $"`{JsonNamingPolicy.CamelCase.ConvertName(name)}`";
        }
        return $"`{name}`";
    }

    private static string Format(object value) =>
        value switch
        {
            int or long => ((IFormattable)value).ToString("N0", CultureInfo.InvariantCulture),
            IEnumerable<string> values => string.Join(", ", values.Select(Format)),
            _ => string.Create(CultureInfo.InvariantCulture, $"`{value}`"),
        };

    private static IEnumerable<Type> FindTypes(string name) =>
        AppDomain
            .CurrentDomain.GetAssemblies()
            .Where(assembly => assembly.FullName!.StartsWith("Broadsheet.", StringComparison.Ordinal))
            .Where(assembly => assembly != typeof(SourceSummaries).Assembly)
            .SelectMany(assembly => assembly.GetTypes())
            .Where(type => type.Name == name);

    [GeneratedRegex(@"\s+")]
    private static partial Regex WhiteSpace();
}
