using Broadsheet.Contracts;
using Broadsheet.Localization;

namespace Broadsheet.Api.Ops;

/// <summary>The setting of one operators' page, and the parts from which views are made. It reads nothing.</summary>
public sealed record OpsPage(DateTimeOffset Now)
{
    /// <summary>The path below which the person sees the pages: <c>/ops</c> or <c>/newsroom</c>.</summary>
    public string Root { get; init; } = "/ops";

    public TextCatalog Catalog { get; init; } = TextLibrary.BuiltIn.Open(TextSet.Ops);

    public TimeZoneInfo Zone { get; init; } = TimeZoneInfo.Utc;

    /// <summary>The token that proves that a form comes from our own page. Newsroom needs none.</summary>
    public string? FormToken { get; init; }

    /// <summary>The sentence about what was just done.</summary>
    public string? Done { get; init; }

    /// <summary>The reason why the request was rejected.</summary>
    public Problem? Problem { get; init; }

    /// <summary>The rejected form, whose values the fields show again.</summary>
    public IFormCollection? Entered { get; init; }

    public string this[string key] => Catalog[key];

    /// <summary>A text with one placeholder.</summary>
    public string this[string key, object? value] => Catalog[key, value];

    public string this[string key, params (string Name, object? Value)[] values] => Catalog[key, values];

    /// <summary>The title, a sentence below it, and the outcome of the last form.</summary>
    public SafeHtml Heading(string title, string about, SafeHtml above = default) =>
        SafeHtml.Format(
            $"""
            <div class="heading">{above}<h1><bdi>{title}</bdi></h1><p class="quiet"><bdi>{about}</bdi></p></div>
            {Notice(Problem?.Detail, bad: true)}{Notice(Done)}
            """
        );

    /// <summary>A message about a success or a problem; nothing if the text is null.</summary>
    public static SafeHtml Notice(string? text, bool bad = false) =>
        SafeHtml.If(text is not null, () => SafeHtml.Format(
                $"""
                <p class="notice {(bad ? "bad" : "good")}" role="{(bad ? "alert" : "status")}" dir="auto">{text}</p>
                """
            ));

    public SafeHtml Link(string path, string text) =>
        SafeHtml.Format($"""<a href="{Root}/{path}"><bdi>{text}</bdi></a>""");

    /// <summary>The link from a detail page to its list, for <see cref="Heading"/>.</summary>
    public SafeHtml Back(string path, string key) =>
        SafeHtml.Format($"""<p class="quiet">{Link(path, this[key])}</p>""");

    public SafeHtml Form(string path, string style, SafeHtml content, bool takesFile = false) =>
        SafeHtml.Format(
            $"""
            <form class="{style}" method="post" action="{Root}/{path}"
            {SafeHtml.Attribute("enctype", takesFile ? "multipart/form-data" : null)}>
            {SafeHtml.If(FormToken is not null, () => Hidden("proof", FormToken))}{content}</form>
            """
        );

    public SafeHtml Button(string key, string? style = "primary") =>
        SafeHtml.Format($"""<div class="row form-actions"><button class="{style}">{this[key]}</button></div>""");

    /// <summary>A form that is only a button.</summary>
    public SafeHtml Action(string path, string key, string? style = null) => Form(path, "", Button(key, style));

    /// <summary>A button behind a warning. It has the texts KEY, <c>KEY.open</c> and <c>KEY.warning</c>.</summary>
    public SafeHtml Confirm(string path, string key) =>
        SafeHtml.Format(
            $"""
            <details><summary class="button">{this[key + ".open"]}</summary>
            <p class="quiet">{this[key + ".warning"]}</p>{Action(path, key, "danger")}</details>
            """
        );

    /// <summary>A key or a secret that was just created; nothing if it is null.</summary>
    public SafeHtml NewSecret(string key, string? secret) => SafeHtml.If(secret is not null, () => SafeHtml.Format(
                $"""
                <section class="notice good" role="status"><h2>{this[key]}</h2><p><code>{secret}</code></p>
                <p>{this["copyNow"]}</p></section>
                """
            ));

    public static SafeHtml Hidden(string name, string? value) =>
        SafeHtml.Format($"""<input type="hidden" name="{name}" value="{value}">""");

    /// <summary>A text field. Its further attributes must be a constant.</summary>
    public SafeHtml Field(string name, string key, string? value = null, string attributes = "dir=auto") =>
        SafeHtml.Format(
            $"""
            <label class="field">{this[key]}
            <input name="{name}" value="{GetValue(name, value)}" {SafeHtml.FromTrusted(attributes)}></label>
            """
        );

    /// <summary>A field whose value is never sent back to the browser.</summary>
    public SafeHtml Secret(string name, string key) =>
        SafeHtml.Format(
            $"""
            <label class="field">{this[key]}<input name="{name}" type="password" autocomplete="new-password"></label>
            """
        );

    public SafeHtml Lines(string name, string key, IEnumerable<string> lines, string? apiField = null) =>
        SafeHtml.Format(
            $"""
            <label class="field">{this[key]}
            <textarea name="{name}" data-field="{apiField ?? name}" rows="3" dir="auto"
            >{GetValue(name, string.Join('\n', lines))}</textarea></label>
            """
        );

    public SafeHtml Choice(string name, string value, string label, bool isChecked = false, string? hint = null) =>
        SafeHtml.Format(
            $"""
            <label class="choice"><input type="checkbox" name="{name}" value="{value}"
            {(Entered?[name].Contains(value) ?? isChecked ? "checked" : "")}>
            <span>{label}{SafeHtml.If(hint is not null, () => SafeHtml.Format($"<br><span class=quiet>{hint}</span>"))}
            </span></label>
            """
        );

    /// <summary>A question with one answer. None is selected if the value is null.</summary>
    public SafeHtml Radios(
        string name,
        string key,
        string? value,
        bool isRequired,
        IEnumerable<(string Value, string Label, string Hint)> options
    )
    {
        var selected = GetValue(name, value);
        var radios = options.Select(option =>
            SafeHtml.Format(
                $"""
                <label class="choice"><input type="radio" name="{name}" value="{option.Value}"
                {(isRequired ? "required" : "")} {(option.Value == selected ? "checked" : "")}>
                <span>{option.Label}<br><span class="quiet">{option.Hint}</span></span></label>
                """
            )
        );
        return SafeHtml.Format($"""<fieldset data-field="{name}"><legend>{this[key]}</legend>{radios}</fieldset>""");
    }

    public SafeHtml Select(string name, string key, string? value, IEnumerable<(string Value, string Label)> options) =>
        SafeHtml.Format(
            $"""
            <label class="field">{this[key]}<select name="{name}">{options.Select(option =>
                Option(option.Value, option.Label, option.Value == GetValue(name, value))
            )}</select></label>
            """
        );

    /// <summary>The entries of a page's main list; a sentence if there are none.</summary>
    public SafeHtml Entries(IEnumerable<SafeHtml> entries, string emptyKey) =>
        SafeHtml.Join(entries) is { IsEmpty: false } all
            ? SafeHtml.Format($"""<ul class="sources">{all}</ul>""")
            : SafeHtml.Format($"<p>{this[emptyKey]}</p>");

    /// <summary>An entry of <see cref="Entries"/>, with its state or its buttons at the side.</summary>
    public static SafeHtml Entry(SafeHtml title, IEnumerable<SafeHtml> lines, SafeHtml side = default) =>
        SafeHtml.Format($"""<li><div><h2>{title}</h2>{lines}</div><div class="row">{side}</div></li>""");

    public static SafeHtml Isolate(string? text) => SafeHtml.Format($"<bdi>{text}</bdi>");

    /// <summary>A paragraph; nothing if the text is null.</summary>
    public static SafeHtml Line(string? text, string style = "quiet") =>
        SafeHtml.If(text is not null, () => SafeHtml.Format($"""<p class="{style}" dir="auto">{text}</p>"""));

    /// <summary>A line of short facts, without those that are null.</summary>
    public SafeHtml Facts(params IEnumerable<string?> facts)
    {
        var separator = SafeHtml.Format($" {this["separator"]} ").ToString();
        var line = SafeHtml.Join(facts.OfType<string>().Select(Isolate), separator);
        return SafeHtml.Format($"""<p class="quiet">{line}</p>""");
    }

    /// <summary>Named values side by side, without those that are null.</summary>
    public SafeHtml Figures(params (string Key, string? Value)[] figures) =>
        SafeHtml.Format(
            $"""
            <dl class="facts">{figures.Where(figure => figure.Value is not null).Select(figure =>
                SafeHtml.Format($"<div><dt>{this[figure.Key]}</dt><dd>{Isolate(figure.Value)}</dd></div>")
            )}</dl>
            """
        );

    /// <summary>A titled list; nothing if it is empty.</summary>
    public SafeHtml Section(string key, IEnumerable<SafeHtml> items) => SafeHtml.If(items.Any(), () => SafeHtml.Format(
                $"""
                <section class="card"><h2>{this[key]}</h2>
                <ol class="list">{items.Select(item => SafeHtml.Format($"<li>{item}</li>"))}</ol></section>
                """
            ));

    public SafeHtml Badge(string tone, string key) =>
        SafeHtml.Format($"""<span class="badge {tone}">{this[key]}</span>""");

    /// <summary>The time from now to a moment, or since then.</summary>
    public string Time(DateTimeOffset? time)
    {
        if (time is not { } moment)
            return this["time.never"];
        var distance = (Now - moment).Duration();
        var duration =
            distance.TotalSeconds < 60 ? this["time.seconds", (int)Math.Round(distance.TotalSeconds)]
            : distance.TotalMinutes < 60 ? this["time.minutes", (int)Math.Round(distance.TotalMinutes)]
            : distance.TotalHours < 48 ? this["time.hours", (int)Math.Round(distance.TotalHours)]
            : this["time.days", (int)Math.Round(distance.TotalDays)];
        return this[moment > Now ? "time.in" : "time.ago", duration];
    }

    /// <summary>A day and a time in the publication's zone.</summary>
    public string Date(DateTimeOffset time) =>
        Catalog.FormatTime(TimeZoneInfo.ConvertTime(time, Zone), "d MMM yyyy, HH:mm");

    private string? GetValue(string name, string? stored) =>
        Entered is not null && Entered.TryGetValue(name, out var entered) ? entered.ToString() : stored;

    private static SafeHtml Option(string value, string label, bool isSelected) =>
        SafeHtml.Format($"""<option value="{value}"{(isSelected ? " selected" : "")}>{label}</option>""");
}
