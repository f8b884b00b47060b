/**
 * The headings of Moodle's sheets, which are in the teacher's language: English, German, French, Spanish,
 * Portuguese or Simplified Chinese. They come from Moodle's language packs, in which some have changed over time.
 * Untranslated: Moodle's own text, in the form that `plainName` gives it.
 */
const anyOf = (...headings: string[]) => new RegExp(`^(${headings.join('|')})$`);

export const MOODLE = {
  participant: anyOf('identifier', 'id', 'identifiant', 'identificador', '标识符', '识别码'),
  fullName: anyOf('full name', 'vollständiger name', 'nom complet', 'nom(br)?e completo', '全名'),
  group: anyOf('group', 'gruppe', 'groupe', 'grupo', '小组', '群组'),
  grade: anyOf('grade', 'bewertung', 'note', 'calificación', 'nota', 'avaliação', '成绩'),
  maximum: anyOf(
    'maximum grade',
    'bestwertung',
    'note maximale',
    'calificación máxima',
    'nota máxima',
    '最高分',
    '最高成绩',
  ),
  modified: /\((grade|bewertung|note|calificación|nota|avaliação|评分|教师)\)$/,
  comments: anyOf(
    'feedback comments',
    'feedback als kommentar',
    'feedback par commentaires',
    'comentarios de retroalimentación',
    'comentários de feedback',
    '反馈意见',
    '评语反馈',
  ),
  firstName: anyOf('first name', 'vorname', 'prénom', 'nombre', 'nome', '名'),
  lastName: anyOf(
    'last name',
    'surname',
    'nachname',
    'nom( de famille)?',
    'apellido(s|\\(s\\))?',
    'sobrenome',
    'apelido',
    '姓氏?',
  ),
  /** An email address, an ID number or a username. */
  user: anyOf(
    'email address|id number|username',
    'e-mail-adresse|id-nummer|anmeldename',
    'adresse de courriel|numéro d.identification|nom d.utilisateur',
    'dirección (de correo|email)|número de id|nombre de usuario',
    '(endereço de )?e-?mail|número de identificação( \\(id\\))?|identificação de usuário|nome de utilizador',
    '电子邮件地址|email地址|学号|用户名',
  ),
};

/** In a gradebook export, a grade item's column of points, and its column of feedback. */
export const MOODLE_POINTS = /^(.+?) \((?:real|punkte|brut|分数)\)$/i;
export const MOODLE_FEEDBACK = /^(.+?) \((?:feedback|retroalimentación|反馈)\)$/i;
/** The kind of activity, which comes before a grade item's title. */
export const MOODLE_ACTIVITY =
  /^(Assignment|Aufgabe|Devoir|Tarea|Tarefa|Trabalho|作业|Lernpaket|[^:：]*SCORM[^:：]*)\s?[:：]\s*/;
