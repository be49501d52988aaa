namespace Broadsheet.Newsroom.Layout;

/// <summary>A form that an outage has stopped, in the parts from which <see cref="RetryPage"/> rebuilds it.</summary>
/// <param name="Fields">The values that are sent again as they are.</param>
/// <param name="Secrets">The fields that must be typed again, with the keys of their labels.</param>
/// <param name="Files">The files that must be chosen again.</param>
public sealed record KeptForm(
    IReadOnlyList<(string Name, string? Value)> Fields,
    IReadOnlyList<(string Name, string Label)> Secrets,
    IReadOnlyList<IFormFile> Files
)
{
    /// <summary>The names of the fields whose values no page may contain, with the keys of their labels.</summary>
    internal static readonly Dictionary<string, string> SecretLabels = new(StringComparer.OrdinalIgnoreCase)
    {
        ["password"] = "people.password",
        ["current"] = "connection.ownPassword",
        ["code"] = "error.secretCode",
        ["token"] = "error.secretToken",
        ["key"] = "payments.key",
        ["webhookSecret"] = "payments.webhookSecret",
    };

    /// <summary>Sorts the fields of a form.</summary>
    /// <param name="form">The form as it was sent.</param>
    /// <param name="plainField">A field that has the name of a secret, but that nobody types.</param>
    internal static KeptForm Create(IFormCollection form, string? plainField)
    {
        var fields = new List<(string, string?)>();
        var secrets = new List<(string, string)>();
        foreach (var (name, values) in form)
        {
            var isFilled = values.Any(value => !string.IsNullOrEmpty(value));
            if (isFilled && name != plainField && SecretLabels.TryGetValue(name, out var label))
                secrets.Add((name, label));
            else
                fields.AddRange(values.Select(value => (name, value)));
        }
        return new(fields, secrets, form.Files);
    }
}
