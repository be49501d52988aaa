using System.Reflection;
using Broadsheet.Stores.Documents;
using Microsoft.Data.Sqlite;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>The document collections of the product.</summary>
internal static class Collections
{
    private const BindingFlags Static = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;

    public static List<object> Schemas { get; } =
        (
            from file in Directory.EnumerateFiles(AppContext.BaseDirectory, "Broadsheet.*.dll")
            where !file.Contains("Broadsheet.Tests.", StringComparison.Ordinal)
            from type in Assembly.Load(Path.GetFileNameWithoutExtension(file)).GetTypes()
            from member in type.GetFields(Static)
            where !type.ContainsGenericParameters && member.FieldType.Name == typeof(DocumentSchema<>).Name
            select member.GetValue(null)!
        ).ToList();

    /// <summary>The declared data of each, by its name.</summary>
    public static Dictionary<string, HeldData?> All { get; } =
        Schemas.ToDictionary(schema => (string)Read(schema, "Name")!, schema => (HeldData?)Read(schema, "Holds"));

    /// <summary>The reasons for keeping personal data after an erasure, by collection.</summary>
    public static Dictionary<string, string> Reasons { get; } =
        Schemas
            .Where(schema => Read(schema, "RetentionReason") is not null)
            .ToDictionary(schema => (string)Read(schema, "Name")!, schema => (string)Read(schema, "RetentionReason")!);

    /// <summary>The collections of a site on SQLite in which a record has a word.</summary>
    public static List<string> FindWord(string dataFolder, string word)
    {
        var found = new List<string>();
        foreach (var file in Directory.EnumerateFiles(dataFolder, "*.db"))
        {
            using var database = new SqliteConnection($"Data Source={file};Mode=ReadOnly;Pooling=False");
            database.Open();
            using var tables = new SqliteCommand(
                "SELECT group_concat(name) FROM sqlite_master WHERE sql LIKE '% json TEXT%'",
                database
            );
            foreach (var name in $"{tables.ExecuteScalar()}".Split(',').Where(All.ContainsKey))
            {
                using var search = new SqliteCommand(
                    $"SELECT count(*) FROM \"{name}\" WHERE instr(json, $word)",
                    database
                );
                search.Parameters.AddWithValue("$word", word);
                if ((long)search.ExecuteScalar()! > 0)
                    found.Add(name);
            }
        }
        return found;
    }

    private static object? Read(object schema, string property) =>
        schema.GetType().GetProperty(property)!.GetValue(schema);
}
